package dev.torc.app.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/** Limits the lines of each message in a period, so that no client can flood the log. Debug lines are exempt. */
final class FloodFilter extends Filter<ILoggingEvent> {
    static final int LINES_MAX = 50;

    /** Further messages share one limit. */
    private static final int MESSAGES_MAX = 1_000;

    /** @param format has placeholders for the values */
    record Message(Level level, String format) {}

    private final Executor afterPeriod;
    private final BiConsumer<Long, Message> report;
    private Map<Message, Long> counts = new HashMap<>();

    /** @param report gets the number of omitted lines, and their message */
    FloodFilter(Executor afterPeriod, BiConsumer<Long, Message> report) {
        this.afterPeriod = afterPeriod;
        this.report = report;
    }

    @Override
    public synchronized FilterReply decide(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.INFO)) {
            return FilterReply.NEUTRAL;
        }
        if (counts.isEmpty()) {
            afterPeriod.execute(this::endPeriod);
        }
        Message message = new Message(event.getLevel(), String.valueOf(event.getMessage()));
        boolean hasRoom = counts.size() < MESSAGES_MAX || counts.containsKey(message);
        long count = counts.merge(hasRoom ? message : new Message(event.getLevel(), "{}"), 1L, Long::sum);
        return count > LINES_MAX ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private void endPeriod() {
        Map<Message, Long> ended;
        synchronized (this) {
            ended = counts;
            counts = new HashMap<>();
        }
        ended.forEach((message, count) -> {
            if (count > LINES_MAX) {
                report.accept(count - LINES_MAX, message);
            }
        });
    }
}
