package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.storage.MemoryStorage;
import dev.torc.store.ChangeReplay;
import dev.torc.store.CollectionEditor;
import dev.torc.store.CollectionView;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A stream comes back out of the journal's files, with its groups; and adding an entry takes a small frame. */
class StreamReplayTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final int STEPS = 20_000;

    /** Bytes of the journal for an entry of a few bytes, and what belongs to it in a group. */
    private static final int STEP_BYTES_MAX = 300;

    private final Key key = new Key();

    @Test
    void streamsComeBackAsTheyWere() throws IOException {
        Random random = new Random(7);
        MemoryStorage storage = new MemoryStorage();
        try (Arena arena = Arena.ofShared();
                PageHeap pages = new PageHeap(1L << 30);
                Stream stream = new Stream(pages);
                JournalFixture f = new JournalFixture(storage, JournalFixture.small(FsyncPolicy.EVERYSEC))) {
            Keyspace origin = new Keyspace(16, 16, pages, random::nextLong, NOW_MS);
            origin.sink(f.appender);
            long name = arena.allocate(16).address();
            Memory.copy("key and text".getBytes(java.nio.charset.StandardCharsets.US_ASCII), 0, name, 12);
            CollectionEditor editor = new CollectionEditor(origin);
            for (int i = 0; i < STEPS; i++) {
                Partition partition = origin.partitionOf(key.set(name, 3, origin.hasher()));
                partition.lock();
                try (editor) {
                    long record = partition.find(0, key, NOW_MS, Partition.Access.WRITE);
                    change(stream.open(editor.open(0, key, Record.STREAM, record, NOW_MS)), random, name, i);
                } finally {
                    partition.unlock();
                }
                f.nowNs += 1_000_000;
                f.journal.runOnce(f.nowNs);
            }
            f.journal.flush();
            assertThat(f.journal.endPosition()).isLessThan((long) STEPS * STEP_BYTES_MAX);

            Keyspace copy = new Keyspace(16, 16, pages, random::nextLong, NOW_MS);
            try (ExecutorService threads = Executors.newFixedThreadPool(2);
                    Replay replay = new Replay(
                            copy,
                            (change, key, atMs) -> ChangeReplay.apply(copy, change, key, atMs),
                            threads,
                            2,
                            NOW_MS)) {
                JournalScan.replay(storage, 0, Long.MAX_VALUE, replay, (_, _, _, _) -> {}, (_, _, _) -> {});
                replay.finish();
            }
            List<String> expected = rows(origin, name);
            assertThat(expected).hasSizeGreaterThan(1_000);
            assertThat(rows(copy, name)).isEqualTo(expected);
            copy.check();
        }
    }

    private static void change(Stream stream, Random random, long text, int step) {
        Group group = stream.group();
        if (!group.open(text, 5)) {
            stream.create();
            group.create(text, 5, StreamId.MIN, 0);
            group.createConsumer(text, 4, NOW_MS, NOW_MS);
        }
        stream.begin(1);
        stream.field(text, 4, text + 4, random.nextInt(8));
        stream.add(new StreamId(NOW_MS + step, 0));
        long consumer = group.consumer(text, 4);
        if (random.nextInt(3) == 0) {
            group.put(new Pending(stream.topId(), consumer, NOW_MS, 1));
        }
        if (random.nextInt(100) == 0) {
            stream.trim(random.nextInt(Math.min(60, stream.length())));
        }
    }

    private List<String> rows(Keyspace keyspace, long name) {
        Partition partition = keyspace.partitionOf(key.set(name, 3, keyspace.hasher()));
        partition.lock();
        try {
            long record = partition.find(0, key, NOW_MS, Partition.Access.PEEK);
            Collection rows = new CollectionView().open(partition, record);
            List<String> all = new ArrayList<>();
            for (int i = 0; i < rows.count(); i++) {
                long row = rows.entry(i);
                all.add(hex(rows.name(row), rows.nameLength(row)) + "=" + hex(rows.value(row), rows.valueLength(row)));
            }
            return all;
        } finally {
            partition.unlock();
        }
    }

    private static String hex(long address, int length) {
        return HexFormat.of().formatHex(Memory.toArray(address, length));
    }
}
