package dev.torc.commands.feature.users;

import java.util.concurrent.atomic.AtomicLong;

/** Limits for a user's connections and requests. Each node of a cluster counts its own. */
final class Limits {
    static final Limits NONE = new Limits(0, 0);

    private static final String CONNECTIONS = "max-connections=";
    private static final String REQUESTS = "max-requests=";

    /** Maximum number of connections, or 0 for no limit. */
    private final int connections;

    /** Maximum number of requests per second, or 0 for no limit. */
    private final int requests;

    /**
     * The second of the last request in the upper half, and the number of requests in that second in the lower half.
     */
    private final AtomicLong counted = new AtomicLong();

    private Limits(int connections, int requests) {
        this.connections = connections;
        this.requests = requests;
    }

    static boolean isRule(String rule) {
        return rule.startsWith(CONNECTIONS) || rule.startsWith(REQUESTS);
    }

    /** Returns these limits after one rule has changed them. */
    Limits with(String rule) throws RuleException {
        int equals = rule.indexOf('=');
        int number;
        try {
            number = Integer.parseInt(rule.substring(equals + 1));
        } catch (NumberFormatException e) {
            number = -1;
        }
        if (number < 0) {
            throw new RuleException("not a number (expected: a limit, or 0 for none)");
        }
        return rule.startsWith(CONNECTIONS) ? new Limits(number, requests) : new Limits(connections, number);
    }

    /** Returns the rules for these limits, each after a blank. */
    String rules() {
        return (connections == 0 ? "" : " " + CONNECTIONS + connections)
                + (requests == 0 ? "" : " " + REQUESTS + requests);
    }

    int connections() {
        return connections;
    }

    int requests() {
        return requests;
    }

    /** Counts a request. Returns false if the limit for the current second is reached. */
    boolean admitRequest(long nowMs) {
        long second = nowMs / 1000 << 32;
        long now = counted.updateAndGet(
                last -> last >>> 32 << 32 != second ? second + 1 : Math.min(last + 1, second + requests + 1L));
        return now - second <= requests;
    }
}
