package dev.torc.proxy.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.hosting.ScanCursor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScanCursorTest {
    @ParameterizedTest
    @CsvSource({
        "false,    0, 0x0,             0x0",
        "true,     0, 0x0,             0x0",
        "false, 4095, 0xffffffffff,    0xffffffffff",
        "false,    1, 0x10000000000,   0x10000000000",
        "false, 4095, 0xfffffffffffff, 0xfffffffffc000",
        "true,  4095, 0xfffffffffffff, 0xfffffffffc000",
        "true,     7, 0x4000,          0x4000",
        "true,     7, 0x4001,          0x4000"
    })
    void cursorFitsADoubleAndNeverLiesBehindTheNodes(boolean bySlots, int node, long position, long kept) {
        long number = ScanCursor.number(bySlots, node, position);

        assertThat(number).isBetween(1L, (1L << 53) - 1);
        assertThat(ScanCursor.of(number)).isEqualTo(new ScanCursor(bySlots, node, kept, kept != position));
    }

    @ParameterizedTest
    @CsvSource({"0x123", "0x20000000000", "0xfffffffffffff"})
    void cursorOfAnEarlierReleaseGoesOn(long position) {
        assertThat(ScanCursor.of(position << 12 | 5)).isEqualTo(new ScanCursor(false, 5, position, false));
    }
}
