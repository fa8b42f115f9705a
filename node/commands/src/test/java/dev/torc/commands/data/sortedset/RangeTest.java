package dev.torc.commands.data.sortedset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RangeTest {
    @Test
    @Timeout(10)
    void aLongTextThatIsNoScoreIsRefusedInLinearTime() {
        try (CommandFixture commands = new CommandFixture()) {
            assertThat(commands.run("zcount", "k", "1".repeat(60_000) + "x", "1"))
                    .isEqualTo("-ERR min or max is not a float\r\n");
        }
    }
}
