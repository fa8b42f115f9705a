package dev.torc.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.torc.peers.Large;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loops that only count, compare and read create no objects. */
@Large
class AllocationTest {
    private static final int ROUNDS = 50_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Sandbox sandbox = new Sandbox();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for i = 1, n do sum = sum + i end",
                "for i = n, 1, -1 do sum = sum + t[i % 3 + 1] * t.x end",
                "for i = 1, n do if t[i] or i * 2 == 5 then sum = -sum end end",
                "while sum < n do local step = sum % 2 + 0.5 sum = sum + step end"
            })
    void aRoundAllocatesNothing(String loop) {
        allocatedBy(loop, 1); // loads the classes

        long more = allocatedBy(loop, ROUNDS) - allocatedBy(loop, 1);

        assertThat(more).as("bytes of all rounds").isLessThan(ROUNDS);
    }

    private long allocatedBy(String loop, int rounds) {
        String script = "local t, sum, n = {1, 2, 3, x = 4}, 0, " + rounds + " " + loop + " return 7";
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(sandbox.run(script)).isEqualTo("7");
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
