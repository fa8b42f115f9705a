package dev.torc.topology;

import java.util.List;

/**
 * Names the primary of a shard, and the replicas that may follow it. The primary renews the lease by writing it every
 * second. A manager writes it to promote another process.
 *
 * @param epoch epoch of this primary
 * @param primary the primary's process, not only its node
 * @param acks number of replicas that must have a write before it is acknowledged; with 0, the list may be empty
 * @param reached journal offset of the primary one renewal earlier
 * @param inSync processes of replicas that may be promoted
 * @param runsMillis how long the lease runs from each renewal; managers wait accordingly
 */
public record Lease(
        long epoch, State state, String primary, int acks, long reached, List<String> inSync, long runsMillis) {
    private static final String KIND = "torc-lease";

    public enum State {
        /** The primary renews the lease. */
        HELD,
        /**
         * The primary renews the lease, but its process must first delete its data. Its first renewal writes
         * {@link #HELD}.
         */
        HELD_EMPTY,
        /** The primary has given the lease back and acknowledges nothing. Another primary may follow at once. */
        RELEASED,
        /** A manager has revoked the lease. The primary may believe in it until it runs out. */
        REVOKED
    }

    public Lease {
        inSync = List.copyOf(inSync);
    }

    public boolean isHeld() {
        return state == State.HELD || state == State.HELD_EMPTY;
    }

    public Lease in(State newState) {
        return new Lease(epoch, newState, primary, acks, reached, inSync, runsMillis);
    }

    public Timing timing() {
        return Timing.of(runsMillis);
    }

    public byte[] encode() {
        return Fields.value(
                KIND, 2, epoch, Fields.written(state), primary, acks, reached, Fields.written(inSync), runsMillis);
    }

    public static Lease decode(byte[] value) {
        Fields fields = Fields.ofValue(value, KIND, 2);
        return fields.end(new Lease(
                fields.number("epoch", 0, Long.MAX_VALUE),
                fields.constant("state", State.class),
                fields.name("primary"),
                (int) fields.number("acks", 0, 100),
                fields.number("reached", 0, Long.MAX_VALUE),
                fields.names("in-sync replicas"),
                fields.version() < 2 ? SharedSettings.DEFAULT_TIMEOUT_MILLIS : SharedSettings.timeout(fields)));
    }
}
