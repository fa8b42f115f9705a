package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.feed.Feed;
import dev.torc.feed.HashRange;
import dev.torc.feed.RangeTarget;
import dev.torc.journal.Journal;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeedTest {
    @TempDir
    Path directory;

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
                        SlotSet.ALL,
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
