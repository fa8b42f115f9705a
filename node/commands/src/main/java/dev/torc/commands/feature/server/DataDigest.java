package dev.torc.commands.feature.server;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.types.ValueType;
import dev.torc.store.types.ValueVisitor;
import dev.torc.text.Digests;
import dev.torc.values.Kind;
import dev.torc.values.stream.StreamId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * DEBUG DIGEST: 20 bytes that differ for different data, whatever the order of keys. Redis computes the same bytes for
 * the same data, except for opaque values. Source: Redis's computeDatasetDigest.
 */
public final class DataDigest extends ValueVisitor {
    private static final int BYTES = 20;

    private static final byte[] EXPIRES = "!!expire!!".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FIELD_EXPIRES = "!!hexpire!!".getBytes(StandardCharsets.US_ASCII);

    private final MessageDigest sha1 = Digests.named("SHA-1");
    private final NativeBuffer text = NativeBuffer.automatic(Numbers.MAX_DOUBLE_LENGTH);
    private final MemoryRange part = new MemoryRange();

    /** The digest of the value that is being visited. */
    private byte[] ofValue = new byte[BYTES];

    /** Returns the digest of all databases in hexadecimal. All partitions are locked. */
    public String ofEverything(Keyspace keyspace, long nowMs) {
        byte[] total = new byte[BYTES];
        for (int db = 0; db < keyspace.databases(); db++) {
            if (keyspace.size(db) == 0) {
                continue;
            }
            mix(total, bigEndian(db));
            int number = db;
            for (int p = 0; p < keyspace.partitions(); p++) {
                Partition partition = keyspace.partition(p);
                keyspace.walks().forEach(partition, number, nowMs, record -> {
                    byte[] digest = new byte[BYTES];
                    mix(digest, Record.keyToArray(record));
                    mixValue(digest, partition, record);
                    xorInto(total, sha1.digest(digest));
                });
            }
        }
        return HexFormat.of().formatHex(total);
    }

    /** Returns the digest of one value, and of whether it expires, in hexadecimal; zeros for record 0. */
    public String ofValue(Partition partition, long record) {
        byte[] digest = new byte[BYTES];
        if (record != 0) {
            mixValue(digest, partition, record);
        }
        return HexFormat.of().formatHex(digest);
    }

    private void mixValue(byte[] digest, Partition partition, long record) {
        ofValue = digest;
        mix(digest, bigEndian(ValueType.ofRecord(record).redisNumber()));
        visit(partition, record);
        if (Record.hasExpiry(record)) {
            xorInto(digest, sha1.digest(EXPIRES));
        }
    }

    @Override
    protected void string(long bytes, int length) {
        element(bytes, length);
    }

    @Override
    protected void opaque(long digest) {
        mix(ofValue, ByteBuffer.allocate(Long.BYTES).putLong(digest).array());
    }

    @Override
    protected void element(long bytes, int length) {
        mix(ofValue, array(bytes, length));
    }

    @Override
    protected void member(long name, int length) {
        xorInto(ofValue, sha1.digest(array(name, length)));
    }

    @Override
    protected void scored(long name, int length, double score) {
        int digits = Numbers.putShortDouble(text.address(), score);
        pair(array(name, length), array(text.address(), digits), false);
    }

    @Override
    protected void field(long name, int length, long value, int valueLength, double expireAtMs) {
        pair(array(name, length), array(value, valueLength), expireAtMs != Kind.NEVER);
    }

    @Override
    protected void id(StreamId id) {
        mix(ofValue, id.toString().replace('-', '.').getBytes(StandardCharsets.US_ASCII));
    }

    private void pair(byte[] name, byte[] value, boolean expires) {
        byte[] pair = new byte[BYTES];
        mix(pair, name);
        mix(pair, value);
        if (expires) {
            xorInto(pair, sha1.digest(FIELD_EXPIRES));
        }
        xorInto(ofValue, sha1.digest(pair));
    }

    private byte[] array(long bytes, int length) {
        return part.set(bytes, length).toArray(bytes, length);
    }

    private void mix(byte[] digest, byte[] data) {
        xorInto(digest, sha1.digest(data));
        byte[] hashed = sha1.digest(digest);
        System.arraycopy(hashed, 0, digest, 0, BYTES);
    }

    private static void xorInto(byte[] digest, byte[] hash) {
        for (int i = 0; i < BYTES; i++) {
            digest[i] ^= hash[i];
        }
    }

    private static byte[] bigEndian(int value) {
        return new byte[] {(byte) (value >>> 24), (byte) (value >>> 16), (byte) (value >>> 8), (byte) value};
    }
}
