package dev.torc.commands.feature.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.peers.Large;
import dev.torc.script.value.LuaString;
import dev.torc.text.Digests;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what the cache counts with what the heap holds. */
class ScriptCacheTest {
    /** Other objects come and go in the heap, too. */
    private static final long NOISE_BYTES = 500_000;

    private final CommandFixture commands = new CommandFixture();
    private final FakeProcess process = new FakeProcess();
    private final ScriptCache cache = ScriptCache.of(commands.server());

    @BeforeEach
    void loadClasses() {
        commands.server().process(process);
        commands.run("eval", "return 0", "0");
    }

    @AfterEach
    void check() {
        commands.close();
    }

    private static long liveBytes() {
        Runtime runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) { // the serial collector leaves some garbage in three of four collections
            System.gc();
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }

    @Large
    @ParameterizedTest
    @ValueSource(strings = {"a''", "a{}", "a=b", "a.b.c:d()", "a=-b+1^c", "a=b..c", "a=function()end", "a,b=#c,{d=1}"})
    void denseCodeTakesNoMoreThanIsCounted(String statement) {
        String text = (statement + " ").repeat(100);
        long before = liveBytes();

        for (int i = 0; cache.heapBytes() < 10 << 20; i++) {
            assertThat(commands.run("script", "load", text + "--" + i)).startsWith("$40");
        }

        assertThat(liveBytes() - before).isLessThan(cache.heapBytes() + NOISE_BYTES);
    }

    @Large
    @Test
    void manySmallScriptsStayWithinTheBound() {
        long before = liveBytes();

        for (int i = 0; i < 80_000; i++) {
            commands.run("script", "load", "return " + i);
        }

        assertThat(liveBytes() - before).isLessThan(24 << 20).isLessThan(cache.heapBytes() + NOISE_BYTES);
        assertThat(cache.count()).isGreaterThan(20_000);
        assertThat(process.collections())
                .as("one for each 24 MB that were removed")
                .isBetween(1, 3);
    }

    @Test
    void ofTheScriptsOfEvalThoseStayThatWereUsedLast() {
        commands.run("script", "load", "return 0");
        for (int i = 1; i <= 500; i++) {
            commands.run("eval", "return " + i, "0");
        }
        commands.run("eval", "return 1", "0");
        commands.run("evalsha", digest(2), "0");

        commands.run("eval", "return 501", "0");
        commands.run("eval", "return 502", "0");

        assertThat(IntStream.rangeClosed(0, 502).filter(i -> cache.find(digest(i)) == null))
                .containsExactly(3, 4);
    }

    private static String digest(int number) {
        return Digests.hex("SHA-1", LuaString.of("return " + number).bytes());
    }

    @Large
    @Test
    void anEventLoopKeepsNothingOfItsLastScript() {
        String large = "x".repeat(8 << 20);
        long before = liveBytes();

        assertThat(commands.run("eval", "return #'" + large + "'", "0", large)).isEqualTo(":8388608\r\n");
        commands.run("script", "flush");

        assertThat(liveBytes() - before).isLessThan(large.length() / 2);
    }
}
