package dev.torc.commands.data.key;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;

class DumpsTest {
    @Test
    void restoreRefusesATimeToLiveThatOverflows() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("set", "k", "v");
            String dump = commands.run("dump", "k");
            String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
            String time = Long.toString(Long.MAX_VALUE - 1);
            assertThat(commands.run("restore", "k", time, payload, "replace"))
                    .isEqualTo("-ERR invalid expire time in 'restore' command\r\n");
            commands.run("restore", "other", time, payload, "absttl");
            assertThat(commands.run("exists", "k", "other")).isEqualTo(":2\r\n");
        }
    }
}
