package dev.torc.commands.feature.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;

class MetaGetTest {
    @Test
    void aUnixTimeThatHasPassedEndsTheEntryAfterItsValueWasSent() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("set", "k", "value");

            assertThat(commands.run("memcached", "k", "mg k v s T2592001")).contains("VA 5 s5\r\nvalue\r\n");
            assertThat(commands.run("exists", "k")).isEqualTo(":0\r\n");
        }
    }
}
