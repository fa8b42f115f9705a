package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.client.RespClient;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.Notes;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.Slots;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Read copies of hot strings, spread over the shards. They are ordinary keys, {@code {0}hot:NAME} to
 * {@code {7}hot:NAME}, so a client finds them without asking, and their slots may move. The key's primary compares ten
 * times a second and sends what has changed. Each copy expires {@value #LIFE_MS} ms after its value was read here, so
 * none outlives that if a link or this server is down.
 */
final class HotCopies {
    /**
     * Prefix of the {@link Notes note} about a key with copies, by which the next primary knows of them. The note's
     * number is the time of the last request for copies.
     */
    private static final String WORD = "spread ";

    private static final int COPIES = 8;
    private static final long LIFE_MS = 2_000;
    private static final long REFRESH_MS = 1_000;

    /** How long copies are kept without another request for them. */
    private static final long WANTED_MS = 60_000;

    private static final int KEYS_MAX = 100;
    private static final int VALUE_MAX = 64 << 10;

    /** @param value null if there is no value that could be copied */
    private record Seen(byte @Nullable [] value, long expireAtMs) {
        boolean isLike(Seen other) {
            return Arrays.equals(value, other.value) && expireAtMs == other.expireAtMs;
        }
    }

    private record Sent(Seen what, long atMs) {}

    private final ServerState server;
    private final ShardCommands shards;

    /** The values of the copies by the text of each key's note. Only the thread of {@link #look} uses this. */
    private final Map<String, Sent> sent = new HashMap<>();

    HotCopies(ServerState server, ShardCommands shards) {
        this.server = server;
        this.shards = shards;
    }

    /**
     * Keeps copies of a key for a minute. Returns their number, or 0 if too many keys have copies already or the name
     * is too long. The caller has locked all partitions.
     */
    int keep(byte[] name) {
        Keyspace keyspace = server.keyspace();
        String text = WORD + new String(name, StandardCharsets.ISO_8859_1);
        long nowMs = server.wallMs();
        int others = 0;
        for (Notes.Note note : keyspace.notes().of(WORD)) {
            if (!isWanted(note, nowMs)) {
                keyspace.note(0, note.text(), 0);
            } else if (!note.text().equals(text)) {
                others++;
            }
        }
        return others < KEYS_MAX && keyspace.note(0, text, nowMs) ? COPIES : 0;
    }

    private static boolean isWanted(Notes.Note note, long nowMs) {
        return nowMs - note.number() <= WANTED_MS;
    }

    /** Sends changed values to their copies. Called ten times a second. */
    void look() {
        Cluster cluster = server.cluster();
        if (cluster == null) {
            return;
        }
        long nowMs = server.wallMs();
        List<String> wanted = server.keyspace().notes().of(WORD).stream()
                .filter(note -> isWanted(note, nowMs))
                .map(Notes.Note::text)
                .toList();
        sent.keySet().retainAll(wanted);
        if (wanted.isEmpty() || !server.replication().changesSince().isKnownHere(nowMs)) {
            return; // another server may be primary now, and this one's values too old
        }
        ClusterView view = cluster.view();
        for (String text : wanted) {
            byte[] name = text.substring(WORD.length()).getBytes(StandardCharsets.ISO_8859_1);
            if (view.leads(Slots.of(name))) {
                look(text, name, view, nowMs);
            }
        }
    }

    private void look(String text, byte[] name, ClusterView view, long nowMs) {
        Seen now = see(name, nowMs);
        Sent last = sent.get(text);
        if (last != null && last.what.isLike(now) && nowMs - last.atMs < REFRESH_MS) {
            return;
        }
        sent.put(text, new Sent(now, nowMs));
        long endMs = now.expireAtMs == Record.NEVER ? nowMs + LIFE_MS : Math.min(now.expireAtMs, nowMs + LIFE_MS);
        for (int i = 0; i < COPIES; i++) {
            byte[] copy = nameOfCopy(i, name);
            byte[] value = now.value;
            byte[] command = RespClient.encode(
                    value == null
                            ? List.of(ascii("DEL"), copy)
                            : List.of(ascii("SET"), copy, value, ascii("PXAT"), ascii(Long.toString(endMs))));
            ClusterView.Shard shard = view.owner(Slots.of(copy));
            if (shard != null) {
                shards.link(view, shard.primary()).send(command); // a failed command is sent again in a second
            }
        }
    }

    private Seen see(byte[] name, long nowMs) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            Key key =
                    new Key().set(copy.address(), name.length, server.keyspace().hasher());
            Partition partition = server.keyspace().partitionOf(key);
            partition.lock();
            try {
                long record = partition.find(0, key, nowMs, Partition.Access.OBSERVE);
                long layout = record == 0 ? 0 : Record.layout(record);
                if (record == 0
                        || Record.type(record) != Record.STRING
                        || Record.isAway(record)
                        || Record.valueLength(layout) > VALUE_MAX) {
                    return new Seen(null, Record.NEVER);
                }
                return new Seen(Record.valueToArray(record), Record.expireAtMs(record, layout));
            } finally {
                partition.unlock();
            }
        }
    }

    private static byte[] nameOfCopy(int i, byte[] name) {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        copy.writeBytes(ascii("{" + i + "}hot:"));
        copy.writeBytes(name);
        return copy.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
