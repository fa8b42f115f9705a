package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.links.Login;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Keyspace;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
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
     * number is the time {@value #WANTED_MS} ms before the copies end.
     */
    private static final String WORD = "spread ";

    private static final int COPIES = 8;
    private static final long LIFE_MS = 2_000;
    private static final long REFRESH_MS = 1_000;

    /** How long copies are kept if the request names no time. */
    private static final long WANTED_MS = 60_000;

    private static final int KEYS_MAX = 100;
    private static final int VALUE_MAX = 64 << 10;

    /** @param value each byte as one character; null if there is no value that could be copied */
    private record Seen(@Nullable String value, long expireAtMs) {}

    private record Sent(Seen what, long atMs) {}

    private final ServerState server;
    private final ShardLinks links;

    /** The values of the copies by the text of each key's note. Only the thread of {@link #look} uses this. */
    private final Map<String, Sent> sent = new HashMap<>();

    /** The answers of shards to which keys with copies have moved, by the same texts. */
    private final Map<String, CompletableFuture<?>> passedOn = new HashMap<>();

    HotCopies(ServerState server, ShardLinks links) {
        this.server = server;
        this.links = links;
    }

    /** Does what {@link ShardCommands#keepCopies} says. The caller has locked all partitions. */
    int keep(byte[] name, long forMs) {
        Keyspace keyspace = server.keyspace();
        String text = WORD + new String(name, StandardCharsets.ISO_8859_1);
        long nowMs = server.wallMs();
        long number = forMs < 0 ? nowMs : nowMs + forMs - WANTED_MS;
        int others = 0;
        for (Notes.Note note : keyspace.notes().of(WORD)) {
            if (!isWanted(note, nowMs)) {
                keyspace.note(0, note.text(), 0);
            } else if (!note.text().equals(text)) {
                others++;
            } else if (forMs < 0) {
                number = Math.max(number, note.number());
            }
        }
        if (forMs == 0) {
            keyspace.note(0, text, 0);
            return 0;
        }
        return others < KEYS_MAX && keyspace.note(0, text, number) ? COPIES : 0;
    }

    /** Does what {@link ShardCommands#copiesLeftMs} says. */
    long leftMs(byte[] name) {
        long wantedMs = server.keyspace().notes().numberOf(0, WORD + new String(name, StandardCharsets.ISO_8859_1));
        return wantedMs == 0 ? 0 : Math.max(0, wantedMs + WANTED_MS - server.wallMs());
    }

    private static boolean isWanted(Notes.Note note, long nowMs) {
        return nowMs - note.number() <= WANTED_MS;
    }

    /** Sends changed values to their copies. Called ten times a second. */
    void look(Cluster cluster) {
        long nowMs = server.wallMs();
        List<Notes.Note> wanted = server.keyspace().notes().of(WORD).stream()
                .filter(note -> isWanted(note, nowMs))
                .toList();
        sent.keySet().retainAll(wanted.stream().map(Notes.Note::text).toList());
        passedOn.keySet().retainAll(sent.keySet());
        if (wanted.isEmpty() || !server.replication().changesSince().isKnownHere(nowMs)) {
            return; // another server may be primary now, and this one's values too old
        }
        ClusterView view = cluster.view();
        for (Notes.Note note : wanted) {
            String name = note.text().substring(WORD.length());
            if (view.leads(homeOf(name))) {
                passedOn.remove(note.text());
                look(note.text(), name, view, nowMs);
            } else {
                passOn(note, name, view, nowMs);
            }
        }
    }

    /** Asks the shard that a key has moved to for copies of it, once a second until it agrees. */
    private void passOn(Notes.Note note, String name, ClusterView view, long nowMs) {
        Sent last = sent.get(note.text());
        ClusterView.Shard owner = view.owner(homeOf(name));
        CompletableFuture<?> before = passedOn.get(note.text());
        if (last == null || owner == null || owner.equals(view.myShard())) {
            return;
        }
        if (before == null || (before.isCompletedExceptionally() && nowMs - last.atMs >= REFRESH_MS)) {
            String seconds = Long.toString(Math.max(1, (note.number() + WANTED_MS - nowMs) / 1000));
            byte[] command = Login.command(List.of("TORC", "SPREAD", name, "FOR", seconds));
            sent.put(note.text(), new Sent(last.what, nowMs));
            passedOn.put(note.text(), links.to(view, owner, 0).send(command));
        }
    }

    private void look(String text, String name, ClusterView view, long nowMs) {
        Seen now = see(name, nowMs);
        Sent last = sent.get(text);
        if (last != null && last.what.equals(now) && nowMs - last.atMs < REFRESH_MS) {
            return;
        }
        sent.put(text, new Sent(now, nowMs));
        long endMs = now.expireAtMs == Record.NEVER ? nowMs + LIFE_MS : Math.min(now.expireAtMs, nowMs + LIFE_MS);
        for (int i = 0; i < COPIES; i++) {
            String copy = "{" + i + "}hot:" + name;
            String value = now.value;
            byte[] command = Login.command(
                    value == null ? List.of("DEL", copy) : List.of("SET", copy, value, "PXAT", Long.toString(endMs)));
            ClusterView.Shard shard = view.owner(homeOf(copy));
            if (shard != null) {
                links.to(view, shard, 0).send(command); // a failed command is sent again in a second
            }
        }
    }

    private int homeOf(String key) {
        return server.keyspace().homes().ofLatin1(0, key);
    }

    private Seen see(String name, long nowMs) {
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            Key key = new Key()
                    .set(copy.address(), name.length(), server.keyspace().hasher());
            Partition partition = server.keyspace().partitionOf(key);
            partition.lock();
            try {
                long record = partition.find(0, key, nowMs, Partition.Access.OBSERVE);
                long layout = record == 0 ? 0 : Record.layout(record);
                if (record == 0
                        || server.keyspace().isOutdated(0, record, nowMs)
                        || Record.type(record) != Record.STRING
                        || Record.isOffloaded(record)
                        || Record.stringLength(record) > VALUE_MAX) {
                    return new Seen(null, Record.NEVER);
                }
                String value = new String(
                        Objects.requireNonNull(PackedValue.string(partition, record)), StandardCharsets.ISO_8859_1);
                return new Seen(value, Record.expireAtMs(record, layout));
            } finally {
                partition.unlock();
            }
        }
    }
}
