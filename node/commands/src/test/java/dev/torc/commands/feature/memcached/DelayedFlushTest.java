package dev.torc.commands.feature.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;

class DelayedFlushTest {
    @Test
    void aFlushThatIsDueWaitsForTheEndOfAPause() {
        try (CommandFixture commands = new CommandFixture()) {
            MemcachedState state = MemcachedState.of(commands.server());
            commands.run("set", "k", "value");
            state.flushAt(commands.nowMs());
            commands.run("client", "pause", "1000", "write");

            state.flushIfDue(commands.server(), commands.nowMs());
            assertThat(commands.run("exists", "k")).isEqualTo(":1\r\n");

            commands.advance(1000);
            state.flushIfDue(commands.server(), commands.nowMs());
            assertThat(commands.run("exists", "k")).isEqualTo(":0\r\n");
        }
    }
}
