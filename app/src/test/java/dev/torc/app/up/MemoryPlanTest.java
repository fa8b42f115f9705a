package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryPlanTest {
    /** A JVM's code, classes and threads. */
    private static final long JVM_MB = 64;

    @ParameterizedTest
    @ValueSource(strings = {"1gb", "2gb", "3gb", "8gb"})
    void aSeparateProxyTakesItsMemoryFromTheData(String memory) throws IOException {
        MemoryPlan shared = new MemoryPlan(OptionsFile.parse("file", "--memory", memory));
        MemoryPlan separate =
                new MemoryPlan(OptionsFile.parse("file", "--memory", memory, "--proxy", "sessions false"));

        assertThat(heapMb(separate, Part.NODE) + heapMb(separate, Part.PROXY) + JVM_MB + dataMb(separate))
                .isLessThanOrEqualTo(heapMb(shared, Part.NODE) + dataMb(shared));
    }

    private static long heapMb(MemoryPlan plan, Part part) {
        return Long.parseLong(plan.javaOptions(part).replaceFirst("-Xmx(\\d+)m.*", "$1"));
    }

    /** Includes the allowance for fragmentation. */
    private static long dataMb(MemoryPlan plan) {
        return plan.sizedSettings().memory.maxMemory.longValue() * 6 / 5 >> 20;
    }
}
