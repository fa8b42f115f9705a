package dev.torc.commands.data.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.commands.CommandFixture;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.peers.Large;
import org.junit.jupiter.api.Test;

class MovedElementsTest {
    @Large
    @Test
    void anElementStaysIfItsNewPlaceHasNoRoom() {
        try (CommandFixture commands = new CommandFixture()) {
            String large = "x".repeat(100_000);
            commands.run("sadd", "set", "member", "other");
            commands.run("rpush", "list", "first", "second", large);
            assertThatThrownBy(() -> {
                        while (true) {
                            commands.keyspace().pages().allocate(1);
                        }
                    })
                    .isInstanceOf(MemoryExhaustedException.class);

            assertThat(commands.run("smove", "set", large, "member")).startsWith("-OOM");
            assertThat(commands.run("lmove", "list", "list", "left", "right")).startsWith("-OOM");
            assertThat(commands.run("scard", "set") + commands.run("llen", "list"))
                    .isEqualTo(":2\r\n:3\r\n");
        }
    }
}
