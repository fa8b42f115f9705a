package dev.torc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final long MB = 1 << 20;

    private final List<String> lines = new ArrayList<>();
    private long nowMs = 1_000_000;

    private void reach(Progress progress, long afterMs, long bytes) {
        nowMs += afterMs;
        progress.reached(bytes, lines::add);
    }

    @Test
    void aLineEveryTwoSecondsTellsTheTimeLeft() {
        Progress progress = new Progress(4096 * MB, () -> nowMs);
        assertThat(progress.secondsLeft()).isEqualTo(1);
        reach(progress, 1_999, 1000 * MB);
        reach(progress, 1, 1024 * MB);
        reach(progress, 1_000, 1500 * MB);
        reach(progress, 3_000, 2048 * MB);
        assertThat(lines).containsExactly("25 % of 4096 MB, 512 MB/s, 6 s left", "50 % of 4096 MB, 341 MB/s, 6 s left");
    }

    @Test
    void theTotalMayBeUnknownOrTooLow() {
        reach(new Progress(0, () -> nowMs), 2_000, 1024 * MB);
        reach(new Progress(512 * MB, () -> nowMs), 2_000, 1024 * MB);
        assertThat(lines).containsExactly("1024 MB, 512 MB/s", "100 % of 512 MB, 512 MB/s, 0 s left");
    }
}
