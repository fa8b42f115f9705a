package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.storage.MemoryStorage;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Workers that read a journal side by side take the same frames, and report the same damage, as a single scan. */
class SegmentReplayTest {
    private static final int WORKERS = 3;
    private static final int FRAMES = 3000;

    /** How a scan ended, and the keys of the effects that it handed out, sorted. */
    private record Outcome(String end, List<String> keys) {}

    private final SplittableRandom random = new SplittableRandom(1);
    private final MemoryStorage good = new MemoryStorage();
    private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
    private final PageHeap pages = new PageHeap(1L << 30);
    private final Keyspace keyspace = new Keyspace(16, 16, pages, () -> 1, 0);
    private final List<Long> doubted = new ArrayList<>();
    private List<Long> ends = List.of();

    /** Writes two files of several ranges each. Some frames are longer than a range. */
    @BeforeEach
    void write() throws IOException {
        JournalSettings settings = new JournalSettings(256 << 10, 4 << 20, 3 << 20, 0, 1, FsyncPolicy.ALWAYS);
        try (JournalFixture f = new JournalFixture(good, settings)) {
            for (int i = 0; i < FRAMES; i++) {
                f.set(
                        "key" + i,
                        "x".repeat(i % 1500 == 700 ? 1_200_000 : random.nextInt(i % 200 == 0 ? 80_000 : 1200)));
                if (i % 20 == 0) {
                    f.runDisk();
                }
            }
            f.runDisk();
            ends = f.ends;
        }
        assertThat(good.list()).hasSize(2);
    }

    @AfterEach
    void close() {
        threads.close();
        pages.close();
    }

    private static Outcome scan(MemoryStorage storage, long from) throws IOException {
        List<String> keys = new ArrayList<>();
        Effects effects = new Effects();
        FrameHandler note = (frame, _, _, _) ->
                keys.add(Arrays.toString(effects.of(frame).next().keyToArray()));
        String end;
        try {
            end = JournalScan.run(storage, from, note).toString();
        } catch (JournalDamagedException e) {
            end = e.toString();
        }
        return new Outcome(end, keys.stream().sorted().toList());
    }

    private Outcome replay(MemoryStorage storage, long from) throws IOException {
        Queue<String> keys = new ConcurrentLinkedQueue<>();
        Replay.Applier note = (change, _, _) -> keys.add(Arrays.toString(change.keyToArray()));
        String end;
        try (Replay replay = new Replay(keyspace, note, threads, WORKERS, 0)) {
            try {
                end = JournalScan.replay(
                                storage,
                                from,
                                Long.MAX_VALUE,
                                replay,
                                (_, _, at, _) -> doubted.add(at),
                                (_, _, _) -> {})
                        .toString();
            } catch (JournalDamagedException e) {
                end = e.toString();
            }
            replay.finish();
        }
        return new Outcome(end, keys.stream().sorted().toList());
    }

    @Test
    void theWorkersTakeEveryFrameOfIntactFiles() throws IOException {
        for (int first : new int[] {0, 699, 700, 2500, FRAMES - 1}) {
            long from = ends.get(first);
            Outcome outcome = replay(good, from);
            assertThat(outcome.keys()).hasSize(FRAMES - 1 - first);
            assertThat(outcome).isEqualTo(scan(good, from));
        }
        assertThat(doubted).isEmpty();
    }

    @Test
    void aPositionWithinAFrameIsRefused() throws IOException {
        Outcome outcome = replay(good, ends.get(1000) + 8);
        assertThat(outcome.end()).contains("expected: one at");
        assertThat(outcome.keys()).isEmpty();
    }

    @Large
    @Test
    void cutAndChangedFilesEndAsInASingleScan() throws IOException {
        for (int i = 0; i < 120; i++) {
            String file = good.list().get(i % 2);
            byte[] bytes = good.bytes(file).clone();
            int nearRange = LogSegment.HEADER + random.nextInt(1, 4) * Replay.CHUNK_BYTES + random.nextInt(-16, 16);
            int at = i % 5 == 0 ? nearRange : random.nextInt(bytes.length);
            MemoryStorage damaged = good.copy();
            if (i % 3 == 0) {
                bytes = Arrays.copyOf(bytes, at);
            } else if (i % 3 == 1) {
                bytes[at] ^= 1;
            } else {
                Arrays.fill(bytes, at, Math.min(bytes.length, at + 4096), (byte) 0); // hits lengths too
            }
            damaged.put(file, bytes);
            Outcome outcome = replay(damaged, 0);
            assertThat(outcome.keys()).hasSizeLessThan(FRAMES);
            assertThat(outcome).as("seed 1, case %d", i).isEqualTo(scan(damaged, 0));
        }
    }
}
