package dev.torc.backup;

import static dev.torc.nodes.LocalServers.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.copy.Copier;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.Losses;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.nodes.FeedListener;
import dev.torc.nodes.FeedReader;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.objects.FolderStore;
import dev.torc.objects.ObjectStore;
import dev.torc.peers.Large;
import dev.torc.protocol.client.RespValue;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.snapshot.EntryFileWriter;
import dev.torc.snapshot.SnapshotSink;
import dev.torc.store.Change;
import dev.torc.store.Record;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.SparedNotes;
import dev.torc.terminal.ProgressLine;
import dev.torc.text.Digests;
import dev.torc.topology.Node;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard's file has changes beside its entries. A restore gives the keys as they were at its end, and no change. */
@Large
@SuppressWarnings("NullAway.Init")
class ChangesDuringBackupTest {
    private static final int KEYS = 300;
    private static final int DATABASES = 4;

    /** Commands for a key K, a tag T and a number N. Each key has one type, by its name. */
    private static final List<String> WRITES = List.of(
            "SET sK N",
            "SET sK N TAGS 1 T",
            "SET sK N PXAT 9000000000N",
            "APPEND sK N",
            "TAG sK T",
            "PEXPIREAT sK 9000000000N",
            "PERSIST sK",
            "DEL sK",
            "RPUSH lK N",
            "LPOP lK",
            "TAG lK T");

    @TempDir
    Path directory;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PageHeap pages = new PageHeap(PageHeap.RANGE);
    private LocalServers servers;
    private EntryFileWriter writer;
    private ObjectStore folder;

    @BeforeEach
    void start() throws IOException {
        servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
        writer = new EntryFileWriter(pages, SnapshotSink.of(bytes), Map.of(), true);
        folder = new FolderStore(directory.resolve("saved"));
    }

    @AfterEach
    void stop() {
        servers.close();
        pages.close();
    }

    /** Ends the file, and makes a backup of it. */
    private ShardFile save() throws IOException {
        writer.end();
        folder.write("shard.entries", bytes::writeTo);
        String hash = Digests.hex("SHA-256", bytes.toByteArray());
        Manifest.Entry entry = new Manifest.Entry("shard.entries", bytes.size(), hash, SlotSet.ALL);
        new Manifest("test", Instant.now(), List.of(entry), Homes.NONE).write(folder);
        return new ShardFile(folder, entry);
    }

    private static void write(NodeClient client, Random random, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            String command = WRITES.get(random.nextInt(WRITES.size()))
                    .replaceAll("(?<=[sl])K", Integer.toString(random.nextInt(KEYS)))
                    .replaceAll("\\bT\\b", "t" + random.nextInt(10))
                    .replaceAll("(?<=[ 0])N", Integer.toString(random.nextInt(100, 1000)));
            client.send(NodeClient.words("SELECT", random.nextInt(DATABASES)));
            client.send(NodeClient.words((Object[]) command.split(" ")));
        }
        for (int i = 0; i < 2 * count; i++) {
            client.answer();
        }
    }

    private static Map<DatabaseKey, String> contents(NodeClient client) throws IOException {
        Map<DatabaseKey, String> contents =
                new TreeMap<>(Comparator.comparing(DatabaseKey::database).thenComparing(DatabaseKey::name));
        for (int db = 0; db < DATABASES; db++) {
            client.select(db);
            for (RespValue name : client.call("KEYS", "*").items()) {
                String key = name.text();
                StringBuilder value = new StringBuilder();
                if (key.startsWith("l")) {
                    for (RespValue item : client.call("LRANGE", key, "0", "-1").items()) {
                        value.append(item.text());
                    }
                } else {
                    value.append(client.call("DIGEST", key).text());
                }
                contents.put(
                        new DatabaseKey(db, key),
                        value + " " + client.call("PEXPIRETIME", key).text());
            }
        }
        return contents;
    }

    /** Records a feed beyond its copy, so that the file certainly has changes. */
    private final class Recorder implements FeedListener {
        private long offset = -1;

        @Override
        public void change(Change change) throws IOException {
            writer.add(change);
        }

        @Override
        public void reached(String position, long bytesBehind) {
            offset = FeedReader.offset(position);
        }

        @Override
        public void copyBegins() {}

        @Override
        public void copied() {}
    }

    @ParameterizedTest
    @ValueSource(longs = {FinalEntries.PART_BYTES, 100_000})
    void eachKeyOfTheLastMomentComesOnceAndNoOther(long partBytes) throws IOException {
        long seed = Long.getLong("torc.seed", 1) + partBytes;
        Random random = new Random(seed);
        Node from = servers.start();
        Node to = servers.start();
        try (NodeClient source = ACCESS.connect(from);
                NodeClient target = ACCESS.connect(to)) {
            write(source, random, 4_000);
            source.select(0);
            source.call("SETRANGE", "slong", "600000", "in pieces");
            try (FeedReader feed = FeedReader.open(ACCESS.connect(from), null)) {
                Recorder recorder = new Recorder();
                while (recorder.offset < 0) {
                    feed.next(recorder);
                }
                for (String command : List.of("INVALIDATE TAG t1", "SWAPDB 1 2", "FLUSHDB", "INVALIDATE TAG t2 t3")) {
                    write(source, random, 300);
                    source.select(3);
                    source.call(command.split(" "));
                }
                write(source, random, 300);
                long end = FeedReader.offset(source.call("CLIENT", "POSITION").text());
                while (recorder.offset < end) {
                    feed.next(recorder);
                }
            }

            List<DatabaseKey> given = new ArrayList<>();
            try (Copier copier = new Copier(LocalServers.cluster(_ -> to), true, new Losses())) {
                ShardFile file = save();
                LaterChanges later = new LaterChanges(partBytes == FinalEntries.PART_BYTES ? 1 : 10_000);
                file.check(later::add, _ -> {});
                FinalEntries.read(file, later, partBytes, _ -> {}, piece -> {
                    if (piece.effect() == Change.Effect.SET) {
                        given.add(DatabaseKey.of(piece.db(), piece.keyToArray()));
                    }
                    assertThat(DatabaseKey.of(piece.db(), piece.keyToArray())).isEqualTo(given.getLast());
                    copier.change(piece);
                });
                copier.finish();
            }

            Map<DatabaseKey, String> expected = contents(source);
            assertThat(given).as("seed " + seed).hasSameSizeAs(expected.keySet());
            assertThat(contents(target)).as("seed " + seed).isEqualTo(expected);
            source.call("INVALIDATE", "TAG", "t1", "t4");
            target.call("INVALIDATE", "TAG", "t1", "t4");
            assertThat(contents(target))
                    .as("seed " + seed)
                    .isEqualTo(contents(source))
                    .isNotEqualTo(expected);
        }
    }

    private void add(Change.Effect effect, String name, long expireAtMs) throws IOException {
        add(effect, 0, name, expireAtMs);
    }

    private void add(Change.Effect effect, int db, String name, long expireAtMs) throws IOException {
        try (NativeBuffer key = NativeBuffer.copyOf(name)) {
            writer.add(new Change()
                    .begin(effect, Change.Cause.COMMAND, db, Slots.of(key.toArray()))
                    .key(key.address(), name.length())
                    .value(Record.STRING, Record.RAW, key.address(), name.length())
                    .expireAtMs(expireAtMs));
        }
    }

    private void note(String text, long number) throws IOException {
        try (NativeBuffer buffer = NativeBuffer.copyOf(text)) {
            writer.add(new Change().ofNote(new Notes.Note(0, text, number), buffer));
        }
    }

    /** Adds the note that says that a key was written after a pattern. */
    private void spare(String pattern, String key) throws IOException {
        SparedNotes notes = new SparedNotes();
        notes.follow(0, pattern, 1);
        Hasher hasher = new Hasher(1);
        try (NativeBuffer name = NativeBuffer.copyOf(key)) {
            notes.of(0, pattern).add(new Key().set(name.address(), key.length(), hasher), Slots.ofLatin1(key), hasher);
        }
        note(notes.notes().getFirst().text(), 0);
    }

    @Test
    void keysThatHadEndedLeaveTheTargetsOwnAlone() throws IOException {
        List<String> ended = List.of("deleted", "shortened", "replaced", "page:1");
        for (String key : ended) {
            add(Change.Effect.SET, key, Record.NEVER);
        }
        add(Change.Effect.SET, "prolonged", 1);
        add(Change.Effect.SET, "cart:1", Record.NEVER);
        add(Change.Effect.DELETE, "deleted", 0);
        add(Change.Effect.EXPIRE_AT, "shortened", 1);
        add(Change.Effect.SET, "replaced", 1);
        add(Change.Effect.EXPIRE_AT, "prolonged", Record.NEVER);
        note("match page:*", 1);
        note("match cart:*", 1);
        note("match cart:*", 0);
        add(Change.Effect.SET, "page:later", Record.NEVER);
        spare("match page:*", "page:later");
        save();
        Node target = servers.start();
        for (String key : ended) {
            LocalServers.ask(target, "SET", key, "own");
        }

        RestoreOptions options = new RestoreOptions();
        options.replaces = true;
        Restore.Result result = new Restore(folder, new ProgressLine(new PrintWriter(Writer.nullWriter()), false))
                .into(LocalServers.cluster(_ -> target), options);

        assertThat(result).isEqualTo(new Restore.Result(3, 2, List.of(), true));
        for (String key : ended) {
            assertThat(LocalServers.ask(target, "GET", key)).as(key).isEqualTo("own");
        }
        assertThat(LocalServers.ask(target, "EXISTS", "prolonged", "cart:1", "page:later"))
                .isEqualTo("3");
    }

    @Test
    void theTargetNeedsNoDatabaseWhoseKeysWereDeleted() throws IOException {
        add(Change.Effect.SET, "kept", Record.NEVER);
        add(Change.Effect.SET, 5, "deleted", Record.NEVER);
        add(Change.Effect.DELETE, 5, "deleted", 0);
        save();
        Node target = servers.start("databases 4");

        Restore.Result result = new Restore(folder, new ProgressLine(new PrintWriter(Writer.nullWriter()), false))
                .into(LocalServers.cluster(_ -> target), new RestoreOptions());

        assertThat(result).isEqualTo(new Restore.Result(1, 0, List.of(), true));
    }
}
