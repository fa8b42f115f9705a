package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.settings.ObjectivesSetting.Kind;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts events for each objective, and the bad ones among them, over the last 30 days or since the start. It learns
 * them from counters when somebody asks, so it costs nothing between. Thread-safe.
 */
public final class ErrorBudget {
    private static final StateKey<ServerState, ErrorBudget> KEY = new StateKey<>(server -> new ErrorBudget());

    /** Length of the period in days. */
    static final int DAYS = 30;

    private record Counts(long events, long bad) {
        static final Counts NONE = new Counts(0, 0);

        Counts plus(Counts more) {
            return new Counts(events + more.events, bad + more.bad);
        }
    }

    private static final class Window {
        /** The counts by day. Days are counted from 1970. */
        private final TreeMap<Long, Counts> days = new TreeMap<>();

        private Counts last = Counts.NONE;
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
        boolean wasReset = events < window.last.events || bad < window.last.bad;
        Counts before = wasReset ? Counts.NONE : window.last;
        window.last = new Counts(events, bad);
        window.days.merge(today, new Counts(events - before.events, bad - before.bad), Counts::plus);
        window.days.headMap(today - DAYS, true).clear();
        Counts all = window.days.values().stream().reduce(Counts.NONE, Counts::plus);
        return all.events == 0 ? 1 : 1 - all.bad / (all.events * (1 - target));
    }
}
