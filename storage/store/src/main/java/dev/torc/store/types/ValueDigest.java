package dev.torc.store.types;

import dev.torc.store.Partition;
import dev.torc.store.hashing.Xxh3;
import dev.torc.values.Kind;
import dev.torc.values.stream.StreamId;

/**
 * 64 bits that tell whether two servers have the same value for a key. Encodings do not count, and neither does the
 * order of sets and hashes. Regions send {@link #of} to each other, so its results must stay as they are.
 *
 * <p>DEBUG DIGEST has a second digest over the same walk, because it must equal Redis's, which is SHA-1.
 */
public final class ValueDigest extends ValueVisitor {
    private static final long FIRST_PRIME = 0x9E3779B185EBCA87L;
    private static final long SECOND_PRIME = 0xC2B2AE3D27D4EB4FL;

    private long contents;
    private long details;

    /**
     * Returns the digest of a value's contents. Expiry times do not count: two regions that load a value at different
     * times have the same one.
     *
     * @param record a record of the partition, which is locked
     */
    public long of(Partition partition, long record) {
        contents = 0;
        details = 0;
        visit(partition, record);
        return mix(ValueType.ofRecord(record).plain().number(), contents);
    }

    /** Returns the digest of what {@link #of} left out of its last value: fields' expiry times, a stream's groups. */
    public long details() {
        return details;
    }

    /** Adds a number to a digest, so that the order counts. */
    public static long mix(long digest, long number) {
        long mixed = (digest ^ digest >>> 32 ^ number) * FIRST_PRIME;
        return (mixed ^ mixed >>> 29) * SECOND_PRIME;
    }

    @Override
    protected void string(long bytes, int length) {
        contents = Xxh3.hash(bytes, length);
    }

    @Override
    protected void opaque(long digest) {
        contents = digest;
    }

    @Override
    protected void element(long bytes, int length) {
        contents = mix(contents, Xxh3.hash(bytes, length));
    }

    @Override
    protected void member(long name, int length) {
        contents += mix(0, Xxh3.hash(name, length));
    }

    @Override
    protected void scored(long name, int length, double score) {
        contents += mix(Xxh3.hash(name, length), Double.doubleToLongBits(score));
    }

    @Override
    protected void field(long name, int length, long value, int valueLength, double expireAtMs) {
        long ofName = Xxh3.hash(name, length);
        contents += mix(ofName, Xxh3.hash(value, valueLength));
        details += expireAtMs == Kind.NEVER ? 0 : mix(ofName, (long) expireAtMs);
    }

    @Override
    protected void id(StreamId id) {
        contents = mix(mix(contents, id.ms()), id.seq());
    }

    @Override
    protected void detail(long name, int length) {
        details = mix(details, Xxh3.hash(name, length));
    }

    @Override
    protected void detail(StreamId id) {
        details = mix(mix(details, id.ms()), id.seq());
    }
}
