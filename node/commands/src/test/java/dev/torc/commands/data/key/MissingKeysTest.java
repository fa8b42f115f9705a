package dev.torc.commands.data.key;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingKeysTest {
    @ParameterizedTest
    @ValueSource(strings = {"getdel k", "expire k 0", "getex k pxat 1", "sinterstore k none", "bitop not k none"})
    void deletingAMissingKeyEndsItsLease(String deletion) {
        try (CommandFixture commands = new CommandFixture()) {
            String token = commands.run("fetch", "k").split("\r\n", -1)[3];
            commands.run(deletion.split(" "));
            assertThat(commands.run("set", "k", "old", "lease", token)).isEqualTo("$-1\r\n");
        }
    }
}
