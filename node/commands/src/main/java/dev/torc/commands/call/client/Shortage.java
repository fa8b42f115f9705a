package dev.torc.commands.call.client;

import java.util.Locale;

/** What happens when a budget that clients share is full. INFO and {@code /metrics} count each under its name. */
public enum Shortage {
    EVICTED_LEASES("Leases void because all leases took too much memory"),
    EVICTED_WATCHERS("Transactions aborted because clients watched too many keys"),
    REJECTED_WATCHERS("WATCH commands refused because clients watched too many keys"),
    EVICTED_WAITERS("Blocked commands ended because clients waited for too many keys"),
    REJECTED_WAITERS("Blocking commands refused because clients waited for too many keys"),
    EVICTED_SUBSCRIBERS("Clients closed because subscriptions took too much memory"),
    REJECTED_SUBSCRIBERS("Subscriptions refused because they took too much memory"),
    EVICTED_PREFIX_TRACKERS("Clients closed because tracked prefixes took too much memory"),
    REJECTED_PREFIX_TRACKERS("CLIENT TRACKING commands refused because tracked prefixes took too much memory"),
    EVICTED_TRACKED_KEYS("Keys that clients were told to forget because of tracking-table-max-keys"),
    REJECTED_MESSAGES("Messages without room between event loops, whose receivers were closed"),
    REJECTED_PATTERNS("INVALIDATE MATCH commands refused because too many patterns waited");

    private final String description;

    Shortage(String description) {
        this.description = description;
    }

    /** Returns the name of its field in INFO. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String description() {
        return description;
    }
}
