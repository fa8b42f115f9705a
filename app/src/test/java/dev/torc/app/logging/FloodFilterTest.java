package dev.torc.app.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FloodFilterTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();
    private final FloodFilter filter =
            new FloodFilter(timers::add, (lines, text) -> reports.add(lines + " " + text.format()));

    private long passed(int lines, Level level, String message) {
        LoggingEvent event = new LoggingEvent();
        event.setLevel(level);
        event.setMessage(message);
        return IntStream.range(0, lines)
                .filter(_ -> filter.decide(event) != FilterReply.DENY)
                .count();
    }

    @Test
    void aRepeatedMessageIsLimitedAndCounted() {
        assertThat(passed(1_000, Level.WARN, "closing {}")).isEqualTo(FloodFilter.LINES_MAX);
        assertThat(passed(1, Level.INFO, "another")).isOne();
        assertThat(passed(1_000, Level.DEBUG, "closing {}")).isEqualTo(1_000);

        timers.removeFirst().run();

        assertThat(reports).containsExactly("950 closing {}");
        assertThat(timers).isEmpty();
        assertThat(passed(1, Level.WARN, "closing {}")).isOne();
    }
}
