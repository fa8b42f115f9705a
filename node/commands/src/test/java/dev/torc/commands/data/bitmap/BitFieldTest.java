package dev.torc.commands.data.bitmap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;

class BitFieldTest {
    @Test
    void aNumberedFieldNeedsRoomByItsOwnWidth() {
        try (CommandFixture commands = new CommandFixture()) {
            commands.keyspace().memory().maxmemory(16 << 20);
            assertThat(commands.run("bitfield", "small", "set", "u1", "#8000000", "1"))
                    .isEqualTo("*1\r\n:0\r\n");
            assertThat(commands.run("bitfield", "large", "set", "u8", "#70000000", "1"))
                    .startsWith("-OOM");
        }
    }
}
