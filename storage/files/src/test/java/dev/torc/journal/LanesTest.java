package dev.torc.journal;

import static dev.torc.journal.RandomOrigin.NOW_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.storage.MemoryStorage;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lanes give the data that one thread gives, in a start and on a replica, and seldom wait for each other. */
class LanesTest {
    private static final long SEED = Long.getLong("torc.seed", 7);
    private static final int CHANGES = 12_000;
    private static final int MESSAGE_BYTES = 30_000;
    private static final int WORKERS = 3;
    private static final JournalSettings SETTINGS =
            new JournalSettings(8 << 20, 8 << 20, 64 << 20, 0, 1, FsyncPolicy.ALWAYS, 8 << 20);
    private static final FrameBatch.OneByOne NEVER = (_, _) -> {
        throw new AssertionError("frames were left to one thread");
    };

    private final Random random = new Random(SEED);
    private final PageHeap pages = new PageHeap(2L << 30);
    private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
    private final MemoryStorage files = new MemoryStorage();
    private final JournalFixture primary = new JournalFixture(files, SETTINGS);
    private final JournalFixture replica = new JournalFixture(SETTINGS, 0, EpochTable.EMPTY);
    private final ReplicaAppender appender = replica.journal.replicaAppender(2);

    LanesTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        threads.close();
        primary.close();
        replica.close();
        pages.close();
    }

    private Keyspace keyspace(int partitions) {
        return new Keyspace(partitions, 2, pages, random::nextLong, NOW_MS);
    }

    /** Journals random changes. The barriers lie evenly in the first half. */
    private void write(int changes, int barriers) {
        RandomOrigin origin = new RandomOrigin(keyspace(16), primary.appender, random);
        for (int i = 0, made = 0; i < changes; i++) {
            origin.change();
            if (made < barriers && i == (made + 1) * changes / 2 / barriers) {
                origin.barrier(made++);
            }
        }
    }

    private List<byte[]> messages() throws IOException {
        primary.runDisk();
        List<byte[]> messages = new ArrayList<>();
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        JournalScan.run(files, 0, (frame, length, _, _) -> {
            if (message.size() > MESSAGE_BYTES) {
                messages.add(message.toByteArray());
                message.reset();
            }
            message.writeBytes(Memory.toArray(frame, (int) Frame.padded(length)));
        });
        messages.add(message.toByteArray());
        return messages;
    }

    private Map<String, String> byOneThread() throws IOException {
        primary.runDisk();
        Keyspace copy = keyspace(16);
        Effects effects = new Effects();
        Key key = new Key();
        JournalScan.run(files, 0, (frame, _, _, _) -> {
            for (effects.of(frame); effects.hasNext(); ) {
                ChangeReplay.apply(copy, effects.next(), key, NOW_MS);
            }
        });
        return RandomOrigin.digest(copy);
    }

    private void add(FrameBatch batch, byte[] message) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(message)) {
            assertThat(batch.add(bytes.address(), message.length, appender)).isTrue();
        }
    }

    private static CheckedReplay applier(Keyspace to, boolean isExact) {
        return new CheckedReplay(to, (change, key, nowMs) -> ChangeReplay.apply(to, change, key, nowMs), isExact);
    }

    @Large
    @ParameterizedTest
    @CsvSource({"16, 0", "64, 3"})
    void aReplicaGetsTheDataOfOneThread(int partitions, int barriers) throws IOException {
        write(CHANGES, barriers);
        Keyspace copy = keyspace(partitions);
        try (FrameBatch batch = new FrameBatch(copy, threads, WORKERS)) {
            for (byte[] message : messages()) {
                add(batch, message);
                if (batch.isFull() || random.nextInt(4) == 0) {
                    batch.apply(appender, NOW_MS, NEVER);
                }
            }
            batch.apply(appender, NOW_MS, NEVER);
            assertThat(batch.barriers()).isEqualTo(barriers);
        }
        assertThat(RandomOrigin.digest(copy)).hasSizeGreaterThan(1_000).isEqualTo(byOneThread());
        assertThat(appender.end()).isEqualTo(primary.journal.endPosition());
        copy.check();
    }

    @Large
    @ParameterizedTest
    @CsvSource({"64, 0, true", "16, 1, true", "16, 0, false"})
    void aStartGetsTheDataOfOneThread(int partitions, int barriers, boolean isExact) throws IOException {
        write(CHANGES, barriers);
        Map<String, String> digest = byOneThread();
        Keyspace copy = keyspace(partitions);
        CheckedReplay misfits = applier(copy, isExact);
        try (Replay replay = new Replay(copy, misfits, threads, WORKERS, NOW_MS)) {
            JournalScan.replay(files, 0, Long.MAX_VALUE, replay, (_, _, _, _) -> {}, (_, _, _) -> {});
            replay.finish();
            if (isExact) {
                assertThat(replay.barriers()).isEqualTo(barriers);
            } else {
                assertThat(replay.barriers()).isGreaterThan(1);
            }
        }
        assertThat(misfits.damage()).isEmpty();
        assertThat(RandomOrigin.digest(copy)).isEqualTo(digest);
        copy.check();
    }

    /** One thread hands out all tasks through one queue. A task for each lane and part would limit a large machine. */
    @Large
    @ParameterizedTest
    @CsvSource({"2", "16", "64"})
    void moreWorkersNeedNoMoreTasks(int workers) throws IOException {
        write(CHANGES, 0);
        List<byte[]> messages = messages();
        Keyspace copy = keyspace(256);
        int[] tasks = new int[1];
        Executor counting = task -> {
            tasks[0]++;
            task.run();
        };
        try (Replay replay = new Replay(copy, applier(copy, true), counting, workers, NOW_MS)) {
            for (byte[] message : messages) {
                replay.submit(replay.take(message.length), message.length, chunk -> addFrames(message, chunk));
            }
            replay.finish();
        }
        int lastGroup = 2 * workers + 1;
        assertThat(tasks[0]).isLessThanOrEqualTo(6 * messages.size() + lastGroup);
        assertThat(RandomOrigin.digest(copy)).isEqualTo(byOneThread());
    }

    @Test
    void eachPartitionsIndexIsTrimmedByATaskOfItsOwn() {
        Keyspace copy = keyspace(16);
        long empty = copy.memory().usedBytes();
        copy.bulkLoad().begin();
        copy.bulkLoad().expect(0, 1_000_000);
        List<Long> used = new ArrayList<>();
        copy.bulkLoad().end(task -> {
            task.run();
            used.add(copy.memory().usedBytes());
        });
        assertThat(used).hasSize(16);
        assertThat(used.getLast()).isLessThan(empty + (64 << 10));
    }

    private static void addFrames(byte[] message, EffectChunk chunk) {
        long start = chunk.memory().copyOf(message);
        for (long frame = start; frame < start + message.length; ) {
            long length = Frame.length(Memory.getLong(frame));
            chunk.add(frame + Frame.HEADER, length - Frame.HEADER - Frame.TRAILER);
            frame += Frame.padded(length);
        }
    }

    /** Threads seldom let a lane fall far behind. Here the newest task mostly runs first. */
    @Large
    @Test
    void theOrderInWhichLanesRunDoesNotMatter() throws IOException {
        write(CHANGES, 2);
        Keyspace copy = keyspace(64);
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        Lanes lanes = Lanes.ofLoad(copy, applier(copy, true), tasks::add, WORKERS);
        List<CompletableFuture<?>> applied = new ArrayList<>();
        for (byte[] message : messages()) {
            applied.add(lanes.apply(List.of(chunkOf(lanes, message)), NOW_MS));
        }
        while (!tasks.isEmpty()) {
            (random.nextInt(20) == 0 ? tasks.removeFirst() : tasks.removeLast()).run();
        }
        assertThat(applied).allSatisfy(each -> assertThat(each).isCompleted());
        assertThat(RandomOrigin.digest(copy)).isEqualTo(byOneThread());
    }

    private static EffectChunk chunkOf(Lanes lanes, byte[] message) {
        EffectChunk chunk = lanes.newChunk();
        long start = chunk.memory().copyOf(message);
        for (long at = start; at < start + message.length; ) {
            long length = Frame.length(Memory.getLong(at));
            chunk.add(at + Frame.HEADER, length - Frame.HEADER - Frame.TRAILER);
            at += Frame.padded(length);
        }
        return chunk;
    }

    @Test
    void aMarkFollowsAllEarlierChanges() throws IOException {
        for (int i = 0; i < 100; i++) {
            primary.append(primary.changes.setInSlot("k" + i, "v"));
        }
        byte[] sets = messages().getFirst();
        try (NativeBuffer text = NativeBuffer.copyOf(Notes.HEARD + "all")) {
            primary.appender.changed(new Change().ofNote(new Notes.Note(0, Notes.HEARD + "all", 1), text));
        }
        byte[] both = messages().getFirst();
        Keyspace copy = keyspace(16);
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        Lanes lanes = Lanes.ofLoad(copy, applier(copy, true), tasks::add, WORKERS);
        lanes.apply(List.of(chunkOf(lanes, sets)), NOW_MS);
        lanes.apply(List.of(chunkOf(lanes, Arrays.copyOfRange(both, sets.length, both.length))), NOW_MS);
        while (copy.notes().all().isEmpty()) {
            tasks.removeLast().run();
        }
        assertThat(copy.size(0)).isEqualTo(100);
    }

    @Test
    void nobodyReadsAReplicaWhileItsLanesRun() throws IOException {
        write(100, 0);
        Keyspace copy = keyspace(16);
        List<String> seen = new ArrayList<>();
        Executor looking = task -> {
            int free = 0;
            for (int p = 0; p < copy.partitions(); p++) {
                if (copy.partition(p).tryLock()) {
                    copy.partition(p).unlock();
                    free++;
                }
            }
            seen.add(free + " partitions free, journal at " + replica.journal.endPosition());
            task.run();
        };
        try (FrameBatch batch = new FrameBatch(copy, looking, WORKERS)) {
            add(batch, messages().getFirst());
            assertThat(seen).as("the check").containsExactly("16 partitions free, journal at 0");
            seen.clear();
            batch.apply(appender, NOW_MS, NEVER);
        }
        assertThat(seen).hasSizeGreaterThanOrEqualTo(2 * WORKERS).containsOnly("0 partitions free, journal at 0");
        assertThat(replica.journal.endPosition()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void messagesThatAreNotInOrderAreLeftToOneThread(boolean isDamaged) throws IOException {
        write(1_000, 0);
        List<byte[]> messages = messages();
        byte[] second = messages.get(isDamaged ? 1 : 2);
        second[second.length / 2] ^= (byte) (isDamaged ? 1 : 0);
        Keyspace copy = keyspace(16);
        List<byte[]> left = new ArrayList<>();
        try (FrameBatch batch = new FrameBatch(copy, threads, WORKERS)) {
            add(batch, messages.getFirst());
            add(batch, second);
            batch.apply(appender, NOW_MS, (frames, length) -> left.add(Memory.toArray(frames, (int) length)));
            assertThat(batch.isEmpty()).isTrue();
        }
        assertThat(left).containsExactly(messages.getFirst(), second);
        assertThat(copy.size()).isZero();
        assertThat(appender.end()).isZero();
    }

    @Test
    void aLaneThatFailsLeavesTheJournalAsItWas() throws IOException {
        Change change = primary.changes.setInSlot("k", "v");
        primary.appender.changed(change.value(Record.HASH, 0, change.value(), 1));
        Keyspace copy = keyspace(16);
        try (FrameBatch batch = new FrameBatch(copy, threads, WORKERS)) {
            add(batch, messages().getFirst());
            assertThatThrownBy(() -> batch.apply(appender, NOW_MS, NEVER)).isInstanceOf(DivergedValueException.class);
        }
        assertThat(appender.end()).isZero();
        assertThat(copy.partition(0).tryLock()).isTrue();
    }
}
