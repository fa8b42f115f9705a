package dev.torc.commands.feature.server;

import dev.torc.protocol.text.Numbers;
import dev.torc.store.CollectionView;
import dev.torc.store.Keyspace;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Stream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * DEBUG DIGEST: 20 bytes that differ for different data, whatever the order of keys. Redis computes the same bytes for
 * the same data. Source: Redis's computeDatasetDigest.
 */
public final class DataDigest {
    private static final int BYTES = 20;

    /** Redis's number of the type. */
    private static final int STREAM = 6;

    private static final byte[] EXPIRES = "!!expire!!".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FIELD_EXPIRES = "!!hexpire!!".getBytes(StandardCharsets.US_ASCII);

    private final MessageDigest sha1;
    private final CollectionView view = new CollectionView();
    private final Stream stream = new Stream();

    public DataDigest() {
        try {
            sha1 = MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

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
        mix(
                digest,
                bigEndian(Record.type(record) == Record.STREAM ? STREAM : Record.plainType(record) - Record.STRING));
        if (Record.type(record) == Record.STRING) {
            byte[] value = PackedValue.string(partition, record);
            mix(digest, value == null ? new byte[0] : value);
        } else if (Record.type(record) == Record.STREAM) {
            mixEntries(digest, stream.open(view.open(partition, record)));
        } else {
            mixElements(digest, view.open(partition, record));
        }
        if (Record.hasExpiry(record)) {
            xorInto(digest, sha1.digest(EXPIRES));
        }
    }

    private void mixEntries(byte[] digest, Stream of) {
        for (int i = of.first(); i < of.end(); i++) {
            Entry entry = of.entry(i);
            mix(digest, entry.id().toString().replace('-', '.').getBytes(StandardCharsets.US_ASCII));
            while (entry.next()) {
                mix(digest, entry.nameToArray());
                mix(digest, entry.valueToArray());
            }
        }
    }

    /** Adds a collection's elements to a digest. Their order counts only for lists. */
    private void mixElements(byte[] digest, Collection of) {
        for (int i = of.next(0); i >= 0; i = of.next(i + 1)) {
            long entry = of.entry(i);
            byte[] name = of.nameToArray(entry);
            byte[] element = new byte[BYTES];
            switch (of.kind()) {
                case LIST -> mix(digest, name);
                case SET -> xorInto(digest, sha1.digest(name));
                case SORTED_SET -> {
                    mix(element, name);
                    mix(element, Numbers.toString(of.score(entry)).getBytes(StandardCharsets.US_ASCII));
                    xorInto(digest, sha1.digest(element));
                }
                case HASH, EXPIRING_HASH -> {
                    mix(element, name);
                    mix(element, of.valueToArray(entry));
                    if (of.kind() == Kind.EXPIRING_HASH && of.score(entry) != Kind.NEVER) {
                        xorInto(element, sha1.digest(FIELD_EXPIRES));
                    }
                    xorInto(digest, sha1.digest(element));
                }
                case STREAM -> throw new IllegalArgumentException("rows of a stream");
            }
        }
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
