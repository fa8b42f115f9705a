package dev.torc.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class MemoryRangeTest {
    @Test
    void noAccessTouchesAByteOutsideTheRange() {
        try (NativeBuffer buffer = NativeBuffer.confined(32)) {
            long start = buffer.address() + 8;
            long end = start + 16;
            MemoryRange range = new MemoryRange().set(start, 16);
            byte[] ones = {1, 1, 1};
            List<ThrowingCallable> outside = List.of(
                    () -> range.putByte(start - 1, 1),
                    () -> range.putByte(end, 1),
                    () -> range.putShort(end - 1, -1),
                    () -> range.putInt(end - 3, -1),
                    () -> range.putLong(end - 7, -1),
                    () -> range.fill(end - 2, 3, 1),
                    () -> range.getUnsignedByte(end),
                    () -> range.getShort(end - 1),
                    () -> range.getLong(end - 7),
                    () -> range.copy(ones, 0, end - 2, 3),
                    () -> range.copy(start, start + 1, 16),
                    () -> range.copy(start, start, -1));

            outside.forEach(access -> assertThatThrownBy(access).isInstanceOf(IndexOutOfBoundsException.class));

            assertThat(buffer.toArray()).containsOnly(0);
            range.putLong(end - 8, 7);
            assertThat(range.getLong(end - 8)).isEqualTo(7);
        }
    }
}
