package dev.torc.commands.data.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MAXLEN with a tilde may leave some entries more than asked, but never fewer. */
class RoughTrimmingTest {
    private static final int MOST = 150;
    private static final int BLOCK_ENTRIES = 100;
    private static final int BLOCK_BYTES = 4096;

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void check() {
        commands.close();
    }

    private int length() {
        return Integer.parseInt(commands.run("XLEN", "s").substring(1).strip());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 300", "500, 500", "1, 5000", "6000, 6000"})
    void leavesWhatWasAskedForAndAtMostABlockMore(int shortest, int longest) {
        SplittableRandom random = new SplittableRandom(longest);
        int average = (shortest + longest) / 2;
        int block = Math.clamp(2 * BLOCK_BYTES / average, 1, BLOCK_ENTRIES); // sizes vary around the average
        for (int added = 1; added <= 1_500; added++) {
            String value = "v".repeat(random.nextInt(shortest, longest + 1));
            commands.run("XADD", "s", "MAXLEN", "~", Integer.toString(MOST), "*", "field", value);
            assertThat(length()).isBetween(Math.min(added, MOST), MOST + block);
            if (random.nextInt(50) == 0) {
                int before = length();
                commands.run("XTRIM", "s", "MAXLEN", "~", Integer.toString(MOST), "LIMIT", "30");
                assertThat(length()).isBetween(Math.min(before, MOST), before);
            }
        }
    }
}
