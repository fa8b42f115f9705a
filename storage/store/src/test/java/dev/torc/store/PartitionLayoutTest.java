package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.lock.PartitionLock;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.junit.jupiter.api.Test;

/** The JVM decides where a partition's fields lie. This checks that the lock and its counters are by themselves. */
class PartitionLayoutTest {
    private static final int CACHE_LINE = 64;

    private final long lock = offset(PartitionLock.class.getDeclaredField("held"));
    private final long lastCounter = offset(PartitionCounters.class.getDeclaredField("lockWaits"));

    PartitionLayoutTest() throws ReflectiveOperationException {}

    @Test
    void theCountersLieBesideTheLock() throws ReflectiveOperationException {
        assertThat(offset(PartitionCounters.class.getDeclaredField("hits"))).isBetween(lock, lock + CACHE_LINE / 2);
        assertThat(lastCounter + Long.BYTES - lock).isBetween(0L, (long) CACHE_LINE);
    }

    @Test
    void nothingElseCanBeInTheirCacheLines() throws ReflectiveOperationException {
        assertThat(lock).isGreaterThanOrEqualTo(CACHE_LINE + Long.BYTES);
        for (Field field : Partition.class.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                assertThat(offset(field)).as(field.getName()).isGreaterThanOrEqualTo(lastCounter + CACHE_LINE);
            }
        }
    }

    private static long offset(Field field) throws ReflectiveOperationException {
        Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
        Object unsafe = type.getMethod("getUnsafe").invoke(null);
        return (long) type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, field);
    }
}
