package dev.torc.sync;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads current values of keys from a source, with the offset of its commands at that time. */
final class KeyFetch {
    private static final int KEYS_MAX = 200;
    private static final long BYTES_ON_THE_WAY = 1 << 20;
    private static final byte[] MULTI = Target.ascii("MULTI");
    private static final byte[] EXEC = Target.ascii("EXEC");
    private static final byte[] DUMP = Target.ascii("DUMP");
    private static final byte[] PTTL = Target.ascii("PTTL");
    private static final byte[] PEXPIRETIME = Target.ascii("PEXPIRETIME");
    private static final byte[] TIME = Target.ascii("TIME");
    private static final byte[] ROLE = Target.ascii("ROLE");

    /** Receives the values. */
    interface Taker {
        /**
         * @param payload null if the key does not exist
         * @param expireAtMs Unix milliseconds, or 0 for never
         * @param offset the value contains all commands before this offset and none after it
         */
        void take(DatabaseKey key, byte @Nullable [] payload, long expireAtMs, long offset) throws IOException;
    }

    /**
     * The replies of the transaction that has read one key.
     *
     * @param value the replies to the commands that read the value
     */
    private record Replies(List<RespValue> value, long expireAtMs, long offset) {}

    private final NodeClient source;
    private final Copy copy;
    private final boolean needsOffsets;
    private final boolean tellsExpiry;
    private final boolean fieldsExpire;
    private final boolean dumps;
    private int atOnce = 10;
    private int database;

    /** @param needsOffsets false makes all offsets 0; servers that forbid PSYNC often forbid ROLE, too */
    KeyFetch(NodeClient source, CommandTable commands, Copy copy, boolean needsOffsets) throws IOException {
        this.source = source;
        this.copy = copy;
        this.needsOffsets = needsOffsets;
        this.tellsExpiry = commands.has("PEXPIRETIME");
        this.fieldsExpire = commands.has("HPEXPIRETIME");
        source.send(DUMP, Target.ascii("torc-sync-probe"));
        RespValue probe = source.receive();
        this.dumps = !probe.isError() || !probe.text().matches("(?s)(ERR|NOPERM) .*");
    }

    /** @param keys should be sorted by database */
    void fetch(List<DatabaseKey> keys, Taker taker) throws IOException {
        int at = 0;
        while (at < keys.size()) {
            List<DatabaseKey> some = keys.subList(at, Math.min(keys.size(), at + atOnce));
            int count = 0;
            while (count < some.size()
                    && some.get(count).database() == some.getFirst().database()) {
                count++;
            }
            some = some.subList(0, count);
            at += count;
            if (some.getFirst().database() != database) {
                source.select(some.getFirst().database());
                database = some.getFirst().database();
            }
            long largest = dumps ? dump(some, taker) : readByType(some, taker);
            // Larger values may follow. So the number of requests in flight grows only slowly.
            atOnce = Math.clamp(BYTES_ON_THE_WAY / largest, 1, Math.min(KEYS_MAX, 2 * atOnce));
        }
    }

    /** Returns the bytes of the largest value, at least 1. */
    private long dump(List<DatabaseKey> keys, Taker taker) throws IOException {
        for (DatabaseKey key : keys) {
            ask(key, List.<byte[][]>of(new byte[][] {DUMP, key.bytes()}));
        }
        long largest = 1;
        for (DatabaseKey key : keys) {
            Replies replies = receive();
            requireSuccess(replies.value);
            largest = Math.max(largest, pass(key, replies.value.getFirst().bytes(), replies, taker));
        }
        return largest;
    }

    /** Returns the bytes of the largest value, at least 1. A key that changes during the read becomes stale again. */
    private long readByType(List<DatabaseKey> keys, Taker taker) throws IOException {
        List<TypedRead> reads = TypedRead.prepare(source, keys, fieldsExpire);
        for (TypedRead read : reads) {
            ask(read.key(), read.commands());
        }
        long largest = 1;
        for (TypedRead read : reads) {
            DatabaseKey key = read.key();
            Replies replies = receive();
            if (!read.hasSameType(replies.value)) {
                copy.stale().add(key);
            } else if (read.needsDump()) {
                copy.target().unsupported().add(key.database(), key.bytes(), read.type() + ", which only DUMP reads");
            } else {
                requireSuccess(replies.value);
                Runnable incomplete = fieldsExpire ? () -> copy.stale().add(key) : () -> {};
                largest = Math.max(largest, pass(key, read.payload(replies.value, incomplete), replies, taker));
            }
        }
        return largest;
    }

    private long pass(DatabaseKey key, byte @Nullable [] payload, Replies replies, Taker taker) throws IOException {
        taker.take(key, payload, replies.expireAtMs, replies.offset);
        long bytes = key.name().length() + (payload == null ? 0L : payload.length);
        copy.pace(bytes);
        return bytes;
    }

    private void ask(DatabaseKey key, List<byte[][]> reads) throws IOException {
        source.send(MULTI);
        source.send(tellsExpiry ? PEXPIRETIME : PTTL, key.bytes());
        if (!tellsExpiry) {
            source.send(TIME);
        }
        for (byte[][] read : reads) {
            source.send(read);
        }
        if (needsOffsets) {
            source.send(ROLE); // comes last, since a read may expire something and so move the offset
        }
        source.send(EXEC);
    }

    private Replies receive() throws IOException {
        RespValue answer = source.answer();
        while (!answer.type().hasItems() && !answer.isNull()) { // OK and QUEUED
            answer = source.answer();
        }
        List<RespValue> items = answer.items();
        int first = tellsExpiry ? 1 : 2;
        requireSuccess(items.subList(0, first));
        long expiry = answer.item(0).integer();
        if (expiry >= 0 && !tellsExpiry) {
            RespValue time = answer.item(1);
            expiry += time.item(0).integer() * 1_000 + time.item(1).integer() / 1_000;
        }
        List<RespValue> value = items.subList(first, items.size() - (needsOffsets ? 1 : 0));
        return new Replies(value, Math.max(0, expiry), needsOffsets ? offset(items.getLast()) : 0);
    }

    private void requireSuccess(List<RespValue> answers) throws IOException {
        for (RespValue answer : answers) {
            if (answer.isError()) {
                throw new IOException(source.address() + ": " + answer.text());
            }
        }
    }

    /** Returns the offset in an answer to ROLE. A replica has it at another index than a primary. */
    private long offset(RespValue role) throws IOException {
        long offset = role.item(role.item(0).text().equals("master") ? 1 : 4).integer();
        if (offset < 0) {
            throw new IOException(source.address() + ": this replica has lost its primary");
        }
        return offset;
    }
}
