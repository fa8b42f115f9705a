package dev.torc.copy;

import dev.torc.journal.Effects;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ClusterClient.Request;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.snapshot.HeldValue;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.Record;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.ExpiringHashType;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.store.types.StreamType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes whole values, each in the best form that the target takes: native entries by ENTRY APPLY, payloads by RESTORE,
 * and large values in pieces ({@link Draft}). A key's later value replaces one that still waits, so values can be sent
 * again in any order.
 */
final class ValueWriter implements AutoCloseable {
    private static final long BATCH_BYTES = 1 << 20;
    private static final int BATCH_KEYS = 1_000;

    /** Least size in bytes of a value that goes in pieces. One RESTORE of 200,000 elements takes a second. */
    private static final int LARGE_BYTES = 256 << 10;

    /** How a server refuses a value whose type or encoding it does not know. */
    private static final Pattern UNKNOWN = Pattern.compile("ERR (?:Bad data format(?:, )?(.*)|DUMP payload version.*)");

    private static final byte[] RESTORE = "RESTORE".getBytes(StandardCharsets.US_ASCII);

    /** A command that gives a key its value, or deletes it. */
    private record Write(DatabaseKey key, Request request, boolean hasValue) {
        /** Returns the words for the opaque value of a RESTORE, or an empty text. */
        String opaqueValue() {
            byte[][] words = request.words();
            int type = Arrays.equals(words[0], RESTORE) ? DumpPayload.type(words[3]) : 0;
            return Record.isOpaqueType(type) ? OpaqueTypes.of(type).description() : "";
        }
    }

    private final ClusterClient client;
    private final boolean replaces;
    private final boolean follows;
    private final Losses losses;
    private final CommandWriter commands;
    private final Dialect dialect;
    private final boolean takesEntries;
    private final HeldValue held;
    private final Map<DatabaseKey, Write> batch = new LinkedHashMap<>();
    private long batchBytes;

    /** The key whose value is in {@link #held} and may get more pieces. */
    private @Nullable DatabaseKey open;

    private long openBytes;
    /** Keys whose values wait for the target's answer, each with what runs if the target takes it. */
    private final Map<DatabaseKey, Runnable> awaited = new HashMap<>();

    private long written;
    private long kept;

    /**
     * @param follows whether to delete a key whose new value is lost
     * @param commands drained before any value is sent
     */
    ValueWriter(ClusterClient client, boolean replaces, boolean follows, Losses losses, CommandWriter commands)
            throws IOException {
        this.follows = follows;
        this.client = client;
        this.replaces = replaces;
        this.losses = losses;
        this.commands = commands;
        this.dialect =
                Dialect.of(client.atSlot(0, node -> node.call("INFO", "server")).text());
        this.takesEntries =
                dialect.isTorc() && !client.atAll(ValueWriter::hasEntry).contains(false);
        this.held = new HeldValue();
    }

    private static boolean hasEntry(NodeClient node) throws IOException {
        RespValue reply = node.attempt("COMMAND", "INFO", "ENTRY");
        return !reply.isError() && !reply.item(0).isNull();
    }

    /** Returns whether the target has ENTRY APPLY. */
    boolean takesEntries() {
        return takesEntries;
    }

    long written() {
        return written;
    }

    long kept() {
        return kept;
    }

    void whenWritten(DatabaseKey key, Runnable action) throws IOException {
        writeOpen(); // it may be an older value of this key
        awaited.put(key, action);
    }

    boolean isOpen(DatabaseKey key) {
        return key.equals(open);
    }

    boolean isWaiting(DatabaseKey key) {
        return isOpen(key) || batch.containsKey(key);
    }

    void restore(DatabaseKey key, long expireAtMs, byte @Nullable [] payload) throws IOException {
        writeOpen();
        losses.forget(key);
        if (payload == null) {
            delete(key);
        } else if (payload.length >= LARGE_BYTES && holdCollection(payload)) {
            writeHeld(key, expireAtMs, true);
        } else {
            byte[] converted = held.convert(payload, dialect, what -> lose(key, what));
            restoreOrBuild(key, expireAtMs, converted);
        }
        finishIfFull();
    }

    private boolean holdCollection(byte[] payload) {
        try {
            boolean isString = payload[0] == 0;
            return !isString && held.read(payload).type() != null;
        } catch (RdbFormatException e) {
            return false; // the target may know the type, or says what is wrong
        }
    }

    /** Begins a value with a SET, or adds an effect to the open value. */
    void apply(DatabaseKey key, Change effect) throws IOException {
        if (effect.effect() == Change.Effect.SET) {
            writeOpen();
            finishIfFull();
            losses.forget(key);
        }
        open = null; // an effect that does not fit drops the value
        held.apply(effect);
        open = key;
        openBytes += effect.valueLength();
    }

    private void writeOpen() throws IOException {
        DatabaseKey key = open;
        boolean isLarge = openBytes >= LARGE_BYTES;
        open = null;
        openBytes = 0;
        if (key != null && held.type() == null) {
            delete(key);
        } else if (key != null) {
            writeHeld(key, Math.max(0, held.expireAtMs()), isLarge);
        }
    }

    private void writeHeld(DatabaseKey key, long expireAtMs, boolean isLarge) throws IOException {
        if (takesEntries && isLarge) {
            build(key, expireAtMs, (draft, to) -> {
                held.effects(0, draft, piece -> to.send(NodeClient.words("ENTRY", "APPLY", draft, bytes(piece))));
            });
        } else if (takesEntries) {
            ByteArrayOutputStream effects = new ByteArrayOutputStream();
            held.effects(0, key.bytes(), piece -> effects.writeBytes(Effects.toArray(piece)));
            add(key, true, "ENTRY", "APPLY", key.bytes(), effects.toByteArray());
        } else if (!held.problem().isEmpty()) {
            loseKey(key, Loss.REFUSED, held.problem()); // if more pieces follow, the key is read again
        } else {
            // Commands cannot build all of a stream, nor give a released Torc the key's attributes.
            boolean needsPayload = held.type() instanceof StreamType
                    || held.type() instanceof OpaqueType
                    || dialect.isTorc() && held.extension().length > 0;
            restoreOrBuild(
                    key, expireAtMs, isLarge && !needsPayload ? null : held.payload(dialect, what -> lose(key, what)));
        }
    }

    /** Returns a piece's bytes. Its value must not expire before the last piece has arrived. */
    private static byte[] bytes(Change piece) {
        return Effects.toArray(piece.effect() == Change.Effect.SET ? piece.expireAtMs(Record.NEVER) : piece);
    }

    /** @param payload null to build the held value by commands */
    private void restoreOrBuild(DatabaseKey key, long expireAtMs, byte @Nullable [] payload) throws IOException {
        if (payload == null && held.type() instanceof OpaqueType type && !hasCommands()) {
            loseKey(key, Loss.TYPES, type.description());
        } else if (payload == null) {
            build(key, expireAtMs, (draft, to) -> held.commands(draft, dialect, to, what -> lose(key, what)));
        } else if (replaces) {
            add(key, true, "RESTORE", key.bytes(), expireAtMs, payload, "ABSTTL", "REPLACE");
        } else {
            add(key, true, "RESTORE", key.bytes(), expireAtMs, payload, "ABSTTL");
        }
    }

    private boolean hasCommands() throws IOException {
        boolean[] hasAny = {false};
        held.commands(new byte[0], dialect, _ -> hasAny[0] = true, _ -> {});
        return hasAny[0];
    }

    private void build(DatabaseKey key, long expireAtMs, Draft.Pieces pieces) throws IOException {
        commands.drain();
        batch.remove(key);
        client.select(key.database());
        Draft draft = new Draft(key, client.cluster().map().homes(), expireAtMs, replaces, pieces);
        String error = client.atKey(key.bytes(), draft::write);
        answered(key, error, "");
    }

    private void lose(DatabaseKey key, String what) {
        Loss reason = switch (what) {
            case ExpiringHashType.TIMES -> Loss.FIELD_TTLS;
            case HeldValue.EXTENSION -> Loss.ATTRIBUTES;
            case StreamType.IDEMPOTENT_IDS -> Loss.IDEMPOTENT_IDS;
            default -> Loss.TYPES;
        };
        losses.add(reason, key, reason == Loss.TYPES ? "without " + what : "");
    }

    void leaveOut(DatabaseKey key, Loss reason, String why) throws IOException {
        writeOpen();
        loseKey(key, reason, why);
        finishIfFull();
    }

    private void loseKey(DatabaseKey key, Loss reason, String why) {
        awaited.remove(key);
        losses.forget(key);
        losses.add(reason, key, why);
        if (follows) {
            delete(key);
        }
    }

    private void delete(DatabaseKey key) {
        awaited.remove(key);
        if (replaces) {
            add(key, false, "DEL", key.bytes());
        }
    }

    private void add(DatabaseKey key, boolean hasValue, Object... words) {
        Request request = new Request(key.bytes(), key.slot(), NodeClient.words(words));
        batch.put(key, new Write(key, request, hasValue));
        for (byte[] word : request.words()) {
            batchBytes += word.length;
        }
    }

    private void finishIfFull() throws IOException {
        if (batchBytes >= BATCH_BYTES || batch.size() >= BATCH_KEYS) {
            finish();
        }
    }

    /** Waits until the target has answered all commands and values. After a failure, the values still wait. */
    void finish() throws IOException {
        writeOpen();
        commands.drain();
        while (!batch.isEmpty()) {
            int database = batch.keySet().iterator().next().database();
            List<Write> writes = batch.values().stream()
                    .filter(write -> write.key.database() == database)
                    .toList();
            client.select(database);
            List<RespValue> replies =
                    client.call(writes.stream().map(Write::request).toList());
            for (int i = 0; i < writes.size(); i++) {
                Write write = writes.get(i);
                String error = replies.get(i).isError() ? replies.get(i).text() : "";
                batch.remove(write.key);
                if (write.hasValue) {
                    answered(write.key, error, error.isEmpty() ? "" : write.opaqueValue());
                } else if (!error.isEmpty() && !losses.has(write.key)) {
                    losses.add(Loss.REFUSED, write.key, error);
                }
            }
            commands.refresh();
        }
        batchBytes = 0;
    }

    /**
     * @param error the target's reply to a value, or an empty text if it took the value
     * @param value the words for the value, in case the target does not say what it lacks
     */
    private void answered(DatabaseKey key, String error, String value) {
        Runnable action = awaited.remove(key);
        if (error.isEmpty()) {
            written++;
            if (action != null) {
                action.run();
            }
            return;
        }
        Matcher unknown = UNKNOWN.matcher(error);
        if (error.startsWith(Draft.EXISTS)) {
            losses.forget(key);
            kept++;
        } else if (unknown.matches()) {
            String lacking = Objects.requireNonNullElse(unknown.group(1), "");
            loseKey(key, Loss.TYPES, lacking.isEmpty() ? value : lacking);
        } else {
            loseKey(key, Loss.REFUSED, error);
        }
    }

    @Override
    public void close() {
        held.close();
    }
}
