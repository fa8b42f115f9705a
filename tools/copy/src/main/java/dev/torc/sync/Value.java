package dev.torc.sync;

import dev.torc.copy.Loss;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.HeldValue;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Extension;
import dev.torc.store.Origin;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.ValueType;
import java.util.HexFormat;
import java.util.function.Predicate;

/**
 * A short description of a key's value, which does not depend on the server's encodings.
 *
 * @param type result of TYPE, which is {@code none} for a missing key
 * @param expireAtMs Unix milliseconds, or 0 for never
 * @param attributes tags, FRESH time, and memcached's flags and cas, as text
 */
record Value(String type, long expireAtMs, HeldValue.Digest digest, String attributes) {
    private static final String NONE = "none";

    /** Stands for all types that Torc cannot decode. Only their existence and expiry time are compared. */
    private static final String UNKNOWN = "value of an unknown type";

    private static final HeldValue.Digest NO_DIGEST = new HeldValue.Digest(0, 0);

    /** Tolerance for expiry times. Servers before Redis 7 tell only the remaining time. */
    private static final long CLOCKS_MS = 20;

    /** @param nowMs fields that have expired by then do not count */
    static Value of(KeyFetch.Fetched read, HeldValue held, long nowMs) {
        byte[] payload = read.payload();
        if (payload == null) {
            return new Value(read.unreadableType().isEmpty() ? NONE : UNKNOWN, read.expireAtMs(), NO_DIGEST, "");
        }
        try {
            ValueType type = held.read(payload).dropExpiredFields(nowMs).type();
            return type == null
                    ? new Value(NONE, 0, NO_DIGEST, "")
                    : new Value(type.name(), read.expireAtMs(), held.digest(), attributes(held.extension()));
        } catch (RdbFormatException e) {
            return new Value(UNKNOWN, read.expireAtMs(), NO_DIGEST, "");
        }
    }

    /** Leaves out the number of the last invalidation, which each server counts for itself, and the origin. */
    private static String attributes(byte[] extension) {
        if (extension.length == 0) {
            return "";
        }
        try (NativeBuffer bytes = NativeBuffer.copyOf(extension)) {
            Extension read = new Extension().read(bytes.address());
            read.retag(0);
            read.withoutProvisionalMark().origin(Origin.PLAIN);
            return HexFormat.of().formatHex(read.unique(read.unique()).toArray());
        }
    }

    boolean exists() {
        return !type.equals(NONE);
    }

    /**
     * Describes how the target's value differs from this one. The text is empty if it does not.
     *
     * @param isExcused tells whether a difference that this loss would explain does not count
     */
    String differenceTo(Value other, boolean isExact, Predicate<Loss> isExcused) {
        if (exists() && !other.exists()) {
            boolean mayLackType = type.equals(UNKNOWN) || ValueType.named(type) instanceof OpaqueType;
            boolean isLost = mayLackType && isExcused.test(Loss.TYPES)
                    || isExcused.test(Loss.EVICTED)
                    || isExcused.test(Loss.REFUSED);
            return isLost ? "" : "missing at the target";
        }
        if (!type.equals(other.type)) {
            return exists() ? type + " here, " + other.type + " there" : "only at the target";
        }
        boolean isHash = type.equals("hash");
        if (digest.contents() != other.digest.contents() || !isHash && digest.details() != other.digest.details()) {
            return "another " + type;
        }
        if (digest.details() != other.digest.details() && !isExcused.test(Loss.FIELD_TTLS)) {
            return "its fields expire at other times";
        }
        if (!attributes.equals(other.attributes) && !isExcused.test(Loss.ATTRIBUTES)) {
            return "other tags, FRESH time or memcached's flags";
        }
        boolean bothEnd = expireAtMs > 0 && other.expireAtMs > 0;
        long apart = Math.abs(expireAtMs - other.expireAtMs);
        if (bothEnd ? apart > (isExact ? 0 : CLOCKS_MS) : apart > 0) {
            return bothEnd ? "expires " + apart + " ms apart" : "expires only on one side";
        }
        return "";
    }
}
