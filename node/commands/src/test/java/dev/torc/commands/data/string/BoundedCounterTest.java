package dev.torc.commands.data.string;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** INCREX with the options that only Valkey 9.2 has. */
class BoundedCounterTest {
    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void check() {
        commands.close();
    }

    private String run(String command) {
        return commands.run(command.split(" ", -1)).replace("\r\n", " ");
    }

    @Test
    void addsOnlyToNewKeysOrOnlyToOldOnes() {
        assertThat(run("INCREX k XX EX 10")).isEqualTo("*2 :0 :0 ");
        assertThat(run("EXISTS k")).isEqualTo(":0 ");
        assertThat(run("INCREX k NX BYINT 5")).isEqualTo("*2 :5 :5 ");
        assertThat(run("INCREX k EX 10 NX")).isEqualTo("*2 :5 :0 ");
        assertThat(run("TTL k")).isEqualTo(":-1 ");
        assertThat(run("INCREX k XX")).isEqualTo("*2 :6 :1 ");
        assertThat(run("INCREX k NX BYFLOAT 0.5")).isEqualTo("*2 $1 6 $1 0 ");
        assertThat(run("INCREX k NX XX")).startsWith("-ERR syntax error");
        assertThat(run("GET k")).isEqualTo("$1 6 ");
    }
}
