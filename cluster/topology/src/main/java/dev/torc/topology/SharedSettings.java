package dev.torc.topology;

/**
 * Settings that all managers and nodes of a cluster share. They are written when the cluster is formed, and an operator
 * can change them.
 *
 * @param nodeTimeoutMillis how long a lease runs; a node that is silent for this time is suspected
 */
public record SharedSettings(long nodeTimeoutMillis) {
    public static final long DEFAULT_TIMEOUT_MILLIS = 3_000;
    private static final long MIN_TIMEOUT_MILLIS = 1_000;
    private static final long MAX_TIMEOUT_MILLIS = 600_000;
    private static final String KIND = "torc-settings";

    public SharedSettings {
        if (nodeTimeoutMillis < MIN_TIMEOUT_MILLIS || nodeTimeoutMillis > MAX_TIMEOUT_MILLIS) {
            throw new MalformedException("node timeout of " + nodeTimeoutMillis + " ms (expected: " + MIN_TIMEOUT_MILLIS
                    + " to " + MAX_TIMEOUT_MILLIS + ")");
        }
    }

    public Timing timing() {
        return Timing.of(nodeTimeoutMillis);
    }

    public byte[] encode() {
        return Fields.value(KIND, 1, nodeTimeoutMillis);
    }

    public static SharedSettings decode(byte[] value) {
        Fields fields = Fields.ofValue(value, KIND, 1);
        return fields.end(new SharedSettings(timeout(fields)));
    }

    /** Reads the node timeout, which settings and leases have in the same form. */
    static long timeout(Fields fields) {
        return fields.number("node timeout", MIN_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS);
    }
}
