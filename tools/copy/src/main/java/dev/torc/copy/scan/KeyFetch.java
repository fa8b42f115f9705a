package dev.torc.copy.scan;

import dev.torc.copy.Copier;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.Loss;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.HeldValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the current values of keys as DUMP payloads, each with its expiry time in one transaction. Only a limited size
 * is on the way at a time, however large the values are. One thread uses an object, for servers of one kind.
 */
public final class KeyFetch implements AutoCloseable {
    private static final int KEYS_MAX = 200;
    private static final long BYTES_ON_THE_WAY = 1 << 20;
    private static final String PROBE = "torc-sync-probe";

    /**
     * A key as it was read.
     *
     * @param payload null if the key does not exist, or has an unreadable type
     * @param unreadableType type of a value that only DUMP reads, where DUMP is forbidden; otherwise empty
     * @param expireAtMs Unix milliseconds, or 0 for never
     * @param offset the value contains all of the source's commands before this offset and none after it
     * @param lacksIds whether the value is a stream whose idempotent ids could not be read
     */
    @SuppressWarnings("ArrayRecordComponent") // values are large, and are never compared as records
    public record Fetched(
            DatabaseKey key,
            byte @Nullable [] payload,
            String unreadableType,
            long expireAtMs,
            long offset,
            boolean lacksIds) {
        public long bytes() {
            return key.name().length() + (payload == null ? 0L : payload.length);
        }

        public void writeTo(Copier copier) throws IOException {
            if (unreadableType.isEmpty()) {
                copier.restore(key, expireAtMs, payload);
                if (lacksIds) {
                    copier.lacks(key, Loss.IDEMPOTENT_IDS);
                }
            } else {
                copier.leaveOut(key, Loss.TYPES, unreadableType + ", which only DUMP reads");
            }
        }
    }

    /** Receives the values. It must not use the connection. */
    public interface Taker {
        void take(Fetched value) throws IOException;
    }

    /**
     * The replies of the transaction that has read one key.
     *
     * @param value the replies to the commands that read the value
     */
    private record Replies(List<RespValue> value, long expireAtMs, long offset) {}

    private final boolean needsOffsets;
    private final boolean tellsExpiry;
    private final boolean fieldsExpire;

    /** Builds payloads where DUMP is forbidden; otherwise null. */
    private final @Nullable HeldValue held;

    private int atOnce = 10;

    /** @param needsOffsets false makes all offsets 0; servers that forbid PSYNC often forbid ROLE, too */
    public KeyFetch(NodeClient source, boolean needsOffsets) throws IOException {
        this.needsOffsets = needsOffsets;
        source.attempt("CLIENT", "NO-TOUCH", "ON"); // shows the deadlines of a shield's provisional values
        this.tellsExpiry = allows(source, "PEXPIRETIME", PROBE);
        boolean dumps = allows(source, "DUMP", PROBE);
        this.fieldsExpire = !dumps && allows(source, "HPEXPIRETIME", PROBE, "FIELDS", 1, PROBE);
        this.held = dumps ? null : new HeldValue();
    }

    private static boolean allows(NodeClient source, Object... words) throws IOException {
        RespValue reply = source.attempt(words);
        return !reply.isError()
                || !reply.text().matches("(?s)(ERR|NOPERM) .*")
                || reply.text().matches("(?s).*access.*key.*");
    }

    /** Returns whether expiry times come from the server itself, and are not computed from the remaining time. */
    public boolean isExact() {
        return tellsExpiry;
    }

    /** Returns the keys that changed while several commands read them. They must be read again. */
    public List<DatabaseKey> fetch(NodeClient source, List<DatabaseKey> keys, Taker taker) throws IOException {
        List<DatabaseKey> again = new ArrayList<>();
        Map<Integer, List<DatabaseKey>> byDatabase =
                keys.stream().collect(Collectors.groupingBy(DatabaseKey::database));
        for (Map.Entry<Integer, List<DatabaseKey>> database : byDatabase.entrySet()) {
            source.use(database.getKey());
            List<DatabaseKey> all = database.getValue();
            for (int at = 0; at < all.size(); ) {
                List<DatabaseKey> some = all.subList(at, Math.min(all.size(), at + atOnce));
                at += some.size();
                long[] largest = {1};
                Taker measuring = value -> {
                    largest[0] = Math.max(largest[0], value.bytes());
                    taker.take(value);
                };
                if (held == null) {
                    dump(source, some, measuring);
                } else {
                    readByType(source, some, held, measuring, again);
                }
                // Larger values may follow. So the number of requests in flight grows only slowly.
                atOnce = Math.clamp(BYTES_ON_THE_WAY / largest[0], 1, Math.min(KEYS_MAX, 2 * atOnce));
            }
        }
        return again;
    }

    private void dump(NodeClient source, List<DatabaseKey> keys, Taker taker) throws IOException {
        for (DatabaseKey key : keys) {
            ask(source, key, List.<byte[][]>of(NodeClient.words("DUMP", key.bytes())));
        }
        for (DatabaseKey key : keys) {
            Replies replies = receive(source);
            requireSuccess(source, replies.value);
            taker.take(
                    new Fetched(key, replies.value.getFirst().bytes(), "", replies.expireAtMs, replies.offset, false));
        }
    }

    private void readByType(
            NodeClient source, List<DatabaseKey> keys, HeldValue into, Taker taker, List<DatabaseKey> again)
            throws IOException {
        List<TypedRead> reads = TypedRead.prepare(source, keys, fieldsExpire);
        for (TypedRead read : reads) {
            ask(source, read.key(), read.commands());
        }
        for (TypedRead read : reads) {
            DatabaseKey key = read.key();
            Replies replies = receive(source);
            if (!read.hasSameType(replies.value)) {
                again.add(key);
                continue;
            }
            requireSuccess(source, replies.value);
            byte[] payload = read.payload(replies.value, into, fieldsExpire ? () -> again.add(key) : () -> {});
            String unreadable = read.needsDump() ? read.type() : "";
            taker.take(new Fetched(
                    key, payload, unreadable, replies.expireAtMs, replies.offset, read.lacksIds(replies.value)));
        }
    }

    private void ask(NodeClient source, DatabaseKey key, List<byte[][]> reads) throws IOException {
        source.send(NodeClient.words("MULTI"));
        source.send(NodeClient.words(tellsExpiry ? "PEXPIRETIME" : "PTTL", key.bytes()));
        for (byte[][] read : reads) {
            source.send(read);
        }
        if (!tellsExpiry) {
            source.send(NodeClient.words("TIME"));
        }
        if (needsOffsets) {
            // ROLE comes last, since a read may expire something and so move the offset.
            source.send(NodeClient.words("ROLE"));
        }
        source.send(NodeClient.words("EXEC"));
    }

    private Replies receive(NodeClient source) throws IOException {
        RespValue answer = source.answer();
        while (!answer.type().hasItems() && !answer.isNull()) { // OK and QUEUED
            answer = source.answer();
        }
        List<RespValue> items = new ArrayList<>(answer.items());
        requireSuccess(source, items.subList(0, 1));
        long expiry = items.removeFirst().integer();
        long offset = needsOffsets ? offset(source, items.removeLast()) : 0;
        if (!tellsExpiry) {
            RespValue time = items.removeLast();
            expiry += expiry < 0
                    ? 0
                    : time.item(0).integer() * 1_000 + time.item(1).integer() / 1_000;
        }
        return new Replies(items, Math.max(0, expiry), offset);
    }

    private static void requireSuccess(NodeClient source, List<RespValue> answers) throws IOException {
        for (RespValue answer : answers) {
            RefusedException.check(source.address(), answer);
        }
    }

    /** Returns the offset in an answer to ROLE. A replica has it at another index than a primary. */
    private static long offset(NodeClient source, RespValue role) throws IOException {
        long offset = role.item(role.item(0).text().equals("master") ? 1 : 4).integer();
        if (offset < 0) {
            throw new IOException(source.address() + ": this replica has lost its primary");
        }
        return offset;
    }

    @Override
    public void close() {
        if (held != null) {
            held.close();
        }
    }
}
