package dev.torc.transport.epoll;

/**
 * Decides when a busy loop sleeps for a moment so that several requests arrive together. Network cards coalesce
 * interrupts in the same way. Sleeping and waking takes a tenth to a fifth of the cost of a request that arrives alone,
 * and the sender pays for the waking too.
 *
 * <p>A pause adds latency, so the loop pauses only under these conditions:
 *
 * <ul>
 *   <li>Requests come from at least {@value #CONNECTIONS_MIN} connections.
 *   <li>With pauses, a turn finds several requests at once. A trial also goes on if clients send more during it, since
 *       then the waking was what held them up.
 *   <li>The requests of a turn come from at most half of the connections. If most clients wait for the loop, it finds
 *       many requests without a pause, and a pause would only delay them.
 * </ul>
 *
 * A trial lasts for a window of {@value #WINDOW_NS} ns. After a failed trial the next one waits for {@value #RETRY_NS}
 * ns. Each further failure doubles the wait, up to {@value #RETRY_MAX_NS} ns, because some sleeps take a millisecond.
 * If pauses have paid for longer than their trial, the load has probably only dipped, so the first wait is only
 * {@value #RETRY_SOON_NS} ns.
 */
class Coalescer {
    static final long WINDOW_NS = 5_000_000;
    static final long RETRY_NS = 250_000_000;
    static final long RETRY_MAX_NS = 2_000_000_000;
    static final long RETRY_SOON_NS = 2 * WINDOW_NS;
    static final int CONNECTIONS_MIN = 16;

    /** Mean number of events per turn at which pauses go on after a trial. */
    private static final int EVENTS_TO_STAY = 6;

    private static final int EVENTS_TO_LEAVE = 5;

    private final boolean enabled;
    private boolean pausing;
    private boolean trial;
    /** Events per nanosecond in the window before the trial. */
    private double rateBefore;

    private long retryNs;
    private long delayNs = RETRY_NS;

    /** Number of the current window. A connection stores it at its first event in the window. */
    private short window;

    private long windowEndNs;
    private int connections;

    /**
     * Turns of the loop in this window, and the events that they found. The few events of listeners and of the wake-up
     * descriptor are included.
     */
    private int turns;

    private int events;

    Coalescer(boolean enabled, long nowNs) {
        this.enabled = enabled;
        windowEndNs = nowNs;
        retryNs = nowNs;
    }

    /** Whether this loop may coalesce requests at all. */
    boolean isEnabled() {
        return enabled;
    }

    short window() {
        return window;
    }

    /** Counts a connection at its first event in this window. */
    void firstEventOfConnection() {
        connections++;
    }

    /** Counts a turn of the loop and its events, and decides anew when a window has ended. */
    void turn(int ready, long nowNs) {
        if (nowNs - windowEndNs >= 0) {
            decide(nowNs);
            begin(nowNs);
        }
        turns++;
        events += ready;
    }

    /** Whether the loop is to sleep for a moment before it looks for events. */
    boolean pauses() {
        return pausing;
    }

    private void decide(long nowNs) {
        // A window that ended much too late proves nothing: there was no work, or no free core.
        long lengthNs = WINDOW_NS + nowNs - windowEndNs;
        boolean busy = connections >= CONNECTIONS_MIN && lengthNs < 2 * WINDOW_NS;
        double rate = (double) events / lengthNs;
        if (!pausing) {
            pausing = enabled && busy && 4 * events <= connections * turns && nowNs - retryNs >= 0;
            trial = pausing;
            rateBefore = rate;
            return;
        }
        boolean pays = trial
                ? events >= EVENTS_TO_STAY * turns || rate >= 1.25 * rateBefore
                : events >= EVENTS_TO_LEAVE * turns;
        pausing = busy && pays && 2 * events <= connections * turns;
        if (pausing) {
            delayNs = trial ? RETRY_NS : RETRY_SOON_NS;
        } else if (busy || trial) {
            retryNs = nowNs + delayNs;
            delayNs = Math.min(2 * delayNs, RETRY_MAX_NS);
        }
        trial = false;
    }

    private void begin(long nowNs) {
        window++;
        windowEndNs = nowNs + WINDOW_NS;
        connections = 0;
        turns = 0;
        events = 0;
    }
}
