package dev.torc.topology;

/**
 * An operator's request to the managers about a shard. It is the value of the shard's request node. A manager deletes
 * it when it is done or impossible.
 *
 * @param node node that should become primary, or an empty string for any
 */
public record Request(Kind kind, String node) {
    private static final String KIND = "torc-request";

    public enum Kind {
        /** Make another node primary, without losing a write. */
        FAILOVER,
        /** Continue with the longest available journal, although newer writes may be lost. */
        CONTINUE,
        /** Continue without data. */
        CONTINUE_EMPTY
    }

    public byte[] encode() {
        return Fields.value(KIND, 1, Fields.written(kind), Fields.written(node));
    }

    public static Request decode(byte[] value) {
        Fields fields = Fields.ofValue(value, KIND, 1);
        return fields.end(new Request(fields.constant("request", Kind.class), fields.optionalName("node")));
    }
}
