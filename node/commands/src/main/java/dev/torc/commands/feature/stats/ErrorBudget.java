package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.ObjectivesSetting.Kind;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts events for each objective, and the bad ones among them, over the last 30 days or since the start. It learns
 * them from counters when somebody asks, so it costs nothing between. Thread-safe.
 */
public final class ErrorBudget {
    private static final StateKey<ServerState, ErrorBudget> KEY = new StateKey<>(server -> new ErrorBudget());

    /** Length of the period in days. */
    static final int DAYS = 30;

    /** Counts of one day. The day is counted from 1970. */
    private static final class Day {
        private long number;
        private long events;
        private long bad;
    }

    private static final class Window {
        private final Day[] days = new Day[DAYS];
        private long lastEvents;
        private long lastBad;

        Window() {
            for (int i = 0; i < DAYS; i++) {
                days[i] = new Day();
            }
        }
    }

    private final Map<Kind, Window> windows = new EnumMap<>(Kind.class);

    public static ErrorBudget of(ServerState server) {
        return server.states().get(KEY);
    }

    /**
     * Returns the share of the error budget that is left: 1 for all of it, below 0 if more was bad than promised.
     *
     * @param events a counter that only CONFIG RESETSTAT sets back
     * @param bad the bad ones of them
     * @param target the promised share of good events
     */
    public synchronized double left(Kind kind, long events, long bad, double target, long nowMs) {
        Window window = windows.computeIfAbsent(kind, k -> new Window());
        long today = TimeUnit.MILLISECONDS.toDays(nowMs);
        Day day = window.days[(int) (today % DAYS)];
        if (day.number != today) {
            day.number = today;
            day.events = 0;
            day.bad = 0;
        }
        boolean wasReset = events < window.lastEvents || bad < window.lastBad;
        day.events += wasReset ? events : events - window.lastEvents;
        day.bad += wasReset ? bad : bad - window.lastBad;
        window.lastEvents = events;
        window.lastBad = bad;

        long allEvents = 0;
        long allBad = 0;
        for (Day each : window.days) {
            if (each.number > today - DAYS) {
                allEvents += each.events;
                allBad += each.bad;
            }
        }
        return allEvents == 0 ? 1 : 1 - allBad / (allEvents * (1 - target));
    }
}
