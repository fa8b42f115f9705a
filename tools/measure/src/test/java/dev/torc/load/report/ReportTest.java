package dev.torc.load.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class ReportTest {
    @Test
    void latenciesKeepThreeDigitsAndClampTheRest() {
        Latency latency = new Latency();
        for (int i = 1; i <= 1000; i++) {
            latency.record(i * 1_000_000L);
        }
        assertThat(latency.millis(50)).isCloseTo(500, Offset.offset(1.0));
        assertThat(latency.millis(99.9)).isCloseTo(999, Offset.offset(1.0));
        latency.record(-5);
        latency.record(Long.MAX_VALUE);
        assertThat(latency.count()).isEqualTo(1002);
        assertThat(latency.millis(100)).isCloseTo(100_000, Offset.offset(100.0));
    }

    @Test
    void ofManyDifferentErrorsTheFirstAreToldApart() {
        ErrorTexts errors = new ErrorTexts();
        for (int i = 0; i < 100; i++) {
            errors.add("ERR " + i % 50);
        }
        ErrorTexts total = new ErrorTexts();
        total.add(errors);
        total.add(errors);
        assertThat(total.counts()).hasSize(21).containsEntry("ERR 7", 4L).containsEntry("(other errors)", 120L);
        assertThat(total.text()).contains("4 × error: ERR 7");
    }
}
