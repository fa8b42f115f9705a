package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.journal.EntryPieces;
import dev.torc.store.Keyspace.Hold;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.tier.Drive;
import dev.torc.tier.ValueLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server that starts has little memory, and an SSD that loses all but the newest values. */
class LostWhileLoadingTest {
    private static final int SEGMENT = 4 << 20;

    /** So many long strings push an earlier value out of the segments that are still in memory. */
    private static final int OTHERS = 90;

    private record UnreadableDrive(long bytes) implements Drive {
        @Override
        public void read(long offset, long address, int length) throws IOException {
            throw new IOException("the drive is gone");
        }

        @Override
        public void write(long offset, long address, int length) {}

        @Override
        public void close() {}
    }

    private final Data data = new Data(1);
    private final ValueLog log = new ValueLog(new UnreadableDrive(1 << 30), SEGMENT, SEGMENT / 8, () -> Data.NOW);
    private final AtomicLong clockMs = new AtomicLong(Data.NOW);
    private final SsdTier tier =
            new SsdTier(data.keyspace, log, Runnable::run, clockMs::get, new SplittableRandom(1)::nextLong);

    @BeforeEach
    void load() throws Exception {
        data.keyspace.ssd(tier);
        data.keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, Data.NOW);
        data.keyspace.memory().maxmemory(1);
        data.keyspace.hold(Hold.LOADING, true);
        try (ExecutorService worker = Executors.newSingleThreadExecutor()) {
            SnapshotLoader loader = new SnapshotLoader(data.keyspace, worker, 1, Data.NOW, Long.MIN_VALUE, () -> {
                clockMs.addAndGet(60_000); // eviction rests after it has found nothing to move
                while (tier.work()) {}
            });
            loader.takeAsBase();
            loader.load(Data.source(base()));
        }
    }

    @AfterEach
    void close() {
        log.close();
        data.close();
    }

    /** Returns a base in which other values come between the first and the later pieces of the key {@code torn}. */
    private static byte[] base() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Data source = new Data(2);
                EntryFileWriter file =
                        new EntryFileWriter(source.keyspace.pages(), SnapshotSink.of(out), Map.of(), true);
                EntryPieces torn = new EntryPieces(source.keyspace.pages());
                EntryPieces other = new EntryPieces(source.keyspace.pages())) {
            open(source, "short", 1_000, other).all(file::add);
            open(source, "torn", 3 * EntryPieces.WHOLE_MAX, torn).next(file::add);
            for (int i = 0; i < OTHERS; i++) {
                open(source, "other" + i, EntryPieces.WHOLE_MAX, other).all(file::add);
            }
            torn.all(file::add);
            open(source, "last", 1_000, other).all(file::add);
            file.end();
        }
        return out.toByteArray();
    }

    private static EntryPieces open(Data source, String name, int length, EntryPieces pieces) {
        source.set(0, name, "x".repeat(length), Record.NEVER);
        source.withKey(0, name, Data.NOW, (partition, _, record) -> pieces.open(partition, 0, record));
        return pieces;
    }

    @Test
    void aValueThatIsLostBetweenTwoPiecesCountsAsEvicted() {
        data.keyspace.hold(Hold.LOADING, false);

        data.withKey(0, "torn", Data.NOW, (_, _, record) -> assertThat(record).isZero());

        assertThat(data.keyspace.size()).isEqualTo(OTHERS + 2);
    }

    /** A server writes such a base before it serves, if it has loaded a dump or a damaged journal. */
    @Test
    void theFirstBaseLeavesLostValuesOut() throws Exception {
        byte[] file = data.save(Data.ENTRIES);

        try (Data restarted = new Data(3)) {
            restarted.loadAll(file);
            assertThat(restarted.entries().keySet())
                    .contains("0 last", "0 other" + (OTHERS - 1))
                    .doesNotContain("0 short", "0 torn", "0 other0");
        }
    }

    /** The primary may still change a part of such a value, and this would not fit a base without it. */
    @Test
    void aReplicasBaseLeavesNothingOut() {
        data.keyspace.hold(Hold.REPLICA, true);

        assertThatThrownBy(() -> data.save(Data.ENTRIES)).hasMessageContaining("a value on the SSD cannot be read");
    }
}
