package dev.torc.snapshot.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.Record;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RdbWriterTest {
    /** Closing a buffer verifies its guard words. */
    @ParameterizedTest
    @CsvSource({"12345, 1, false", "text, 100, false", "text, 100, true"})
    void aTargetThatIsTooSmallIsRefusedAndNotOverrun(String piece, int times, boolean compress) {
        RdbWriter writer = new RdbWriter(compress);
        try (NativeBuffer value = NativeBuffer.copyOf(piece.repeat(times))) {
            long needed =
                    dump(writer, value, DumpPayload.room(writer, Record.STRING, value.address(), (int) value.size()));
            assertThat(needed).isGreaterThan(DumpPayload.FOOTER_BYTES);

            for (long room = 0; room < needed; room++) {
                long tooSmall = room;
                assertThatThrownBy(() -> dump(writer, value, tooSmall))
                        .isInstanceOf(IndexOutOfBoundsException.class)
                        .hasNoSuppressedExceptions();
            }
        }
    }

    private static long dump(RdbWriter writer, NativeBuffer value, long room) {
        try (NativeBuffer target = NativeBuffer.confined(room)) {
            DumpPayload.write(writer.to(target), Record.STRING, 0, value.address(), (int) value.size(), 0);
            return writer.position() - target.address();
        }
    }
}
