package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.feed.CopyOrder;
import dev.torc.feed.Feed;
import dev.torc.feed.HashRange;
import dev.torc.feed.RangeTarget;
import dev.torc.journal.Journal;
import dev.torc.peers.Large;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.KeySelection;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeedTest {
    @TempDir
    Path directory;

    /** Workers read the stripes in any order, and each sees more writes than the one before. */
    @Test
    @Large
    void aCopyInStripesHasEachChangeOnce() throws Exception {
        Random random = new Random(1);
        try (Node source = new Node(directory, "source");
                Node target = new Node(directory, "target");
                ExecutorService threads = Executors.newFixedThreadPool(4)) {
            source.ask("debug populate 500 key 10");
            for (int i = 0; i < 8; i++) {
                source.ask("setrange long:" + i + " 700000 x");
                for (int j = 0; j < 20; j++) {
                    source.ask("rpush list:" + i + (" " + "x".repeat(1_000)).repeat(25));
                }
            }
            Keyspace keyspace = source.server().state().keyspace();
            Journal journal = source.server().replicationJournal().want();
            Keyspace copied = target.server().state().keyspace();
            RangeTarget copy =
                    new RangeTarget(copied, keyspace.hasher().seed(), CopyOrder.SPREAD, RangeTarget.Store.of(copied));
            Executor workers = task -> threads.execute(() -> {
                try {
                    changeSome(source, random);
                } finally {
                    task.run();
                }
            });

            try (Feed feed = new Feed(journal, journal.endPosition())) {
                Feed.Frames frames = (frame, _, _, _) -> copy.frame(frame, 0);
                feed.copyInStripes(
                        keyspace,
                        CopyOrder.SPREAD,
                        CopyOrder.SPREAD.ranges(),
                        workers,
                        frames,
                        (slice, length, _) -> copy.slice(slice, length, 0));
                feed.readUpTo(journal.endPosition(), frames);
            }

            assertThat(target.digest()).isEqualTo(source.digest());
            assertThat(copy.isResumable()).isTrue();
            assertThat(CopyOrder.SPREAD.after(copy.lastHashes())).isEmpty();
        }
    }

    /** These commands show if a target makes them twice, too early or never. */
    private synchronized void changeSome(Node source, Random random) {
        try {
            for (int i = 0; i < 8; i++) {
                source.ask("append key:" + random.nextInt(500) + " +");
                source.ask("append long:" + i + " +");
                source.ask("rpush list:" + i + " +");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void noChangeOvertakesThePiecesOfALargeCollection() throws Exception {
        try (Node source = new Node(directory, "source");
                Node target = new Node(directory, "target")) {
            for (int i = 0; i < 400; i++) {
                source.ask("rpush list " + "x".repeat(1_000));
            }
            int slot = 12_291; // of "list"
            Keyspace keyspace = source.server().state().keyspace();
            Journal journal = source.server().replicationJournal().want();
            RangeTarget copy = new RangeTarget(
                    target.server().state().keyspace(), keyspace.hasher().seed());
            AtomicBoolean isPushed = new AtomicBoolean();

            try (Feed feed = new Feed(journal, journal.endPosition())) {
                for (int i = 0; i < 30; i++) { // more than the feed reads at a time
                    source.ask("set {list}small " + "x".repeat(10_000));
                }
                Feed.Frames frames = (frame, _, _, _) -> {
                    if (isPushed.compareAndSet(false, true)) { // the first slice is read, but not handed out
                        source.ask("rpush list last");
                    }
                    copy.frame(frame, 0);
                };
                feed.copy(
                        keyspace,
                        KeySelection.ALL,
                        HashRange.of(SlotSet.range(slot, slot)),
                        frames,
                        (slice, _) -> copy.slice(slice.address(), slice.length(), 0));
                feed.readUpTo(journal.endPosition(), frames);
            }

            assertThat(target.ask("llen list")).isEqualTo(":401");
            assertThat(target.digest()).isEqualTo(source.digest());
        }
    }
}
