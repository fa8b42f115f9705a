package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.storage.FaultyStorage;
import dev.torc.storage.MemoryStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A log without files, for readers only; and one that gets files and loses them while it is read. */
class MemoryJournalTest {
    private static final JournalSettings SMALL =
            new JournalSettings(256 << 10, 1 << 20, 64 << 10, 0, 1, FsyncPolicy.ALWAYS, 300_000);

    private static JournalFixture fixture(long start) {
        return new JournalFixture(SMALL, start, EpochTable.EMPTY);
    }

    @Test
    void readersFollowWithoutADisk() throws Exception {
        try (JournalFixture f = fixture(800);
                JournalReader reader = f.journal.reader(800)) {
            List<String> read = new ArrayList<>();
            for (int i = 0; i < 2000; i++) {
                assertThat(f.journal.hasRoomFor(40_000)).isTrue();
                f.set("k" + i, "x".repeat(i % 50 == 0 ? 40_000 : 500));
                f.runDisk();
                read.addAll(JournalFixture.readAll(reader));
            }
            assertThat(read).isEqualTo(f.appended);
            assertThat(f.journal.syncedPosition()).isEqualTo(f.journal.endPosition());
            assertThat(f.journal.refusal()).isEmpty();
        }
    }

    @Test
    void whoComesBackFindsWhatTheRingStillHas() throws Exception {
        try (JournalFixture f = fixture(0)) {
            for (int i = 0; i < 1000; i++) {
                f.set("k" + i, "x".repeat(1000));
                f.runDisk();
            }
            assertThatThrownBy(() -> f.journal.reader(0)).isInstanceOf(PositionGoneException.class);
            long oldest = f.journal.oldestPosition();
            assertThat(f.journal.endPosition() - oldest).isBetween(150_000L, 256L << 10);
            try (JournalReader reader = f.journal.reader(oldest)) {
                List<String> read = JournalFixture.readAll(reader);
                assertThat(read).isEqualTo(f.appended.subList(1000 - read.size(), 1000));
            }
        }
    }

    @Test
    void largeFramesStayAsLongAsTheirSumAllows() throws Exception {
        try (JournalFixture f = fixture(0)) {
            for (int i = 0; i < 10; i++) {
                f.set("large" + i, "x".repeat(100_000));
                f.runDisk();
            }
            long oldest = f.journal.oldestPosition();
            assertThat(oldest).isEqualTo(8 * Frame.LARGE_SPAN);
            try (JournalReader reader = f.journal.reader(oldest)) {
                assertThat(JournalFixture.readAll(reader)).isEqualTo(f.appended.subList(8, 10));
            }
        }
    }

    /** The ring still has the frame's reference: a reader that began there would fail again and again. */
    @Test
    void noReaderBeginsBeforeALargeFrameThatIsGone() throws Exception {
        try (JournalFixture f = fixture(0)) {
            f.set("before", "1");
            f.set("large", "x".repeat(400_000));
            f.runDisk();
            assertThatThrownBy(() -> f.journal.reader(0)).isInstanceOf(PositionGoneException.class);
            f.journal.reader(f.journal.endPosition()).close();
        }
    }

    @Test
    void aReaderThatFollowsGetsAFrameThatIsLargerThanWhatIsKept() throws Exception {
        try (JournalFixture f = fixture(0)) {
            try (JournalReader reader = f.journal.reader(0)) {
                f.set("large", "x".repeat(400_000));
                f.runDisk();
                assertThat(JournalFixture.readAll(reader)).isEqualTo(f.appended);
                assertThat(f.wakes).as("the journal may free it now").isPositive();
                f.runDisk();
                assertThatThrownBy(() -> f.journal.reader(0)).isInstanceOf(PositionGoneException.class);
            }
        }
    }

    @Test
    void aReaderThatStandsStillKeepsSomeLargeFramesAndNotAll() throws Exception {
        try (JournalFixture f = fixture(0);
                JournalReader reader = f.journal.reader(0)) {
            for (int i = 0; i < 60; i++) {
                f.set("large" + i, "x".repeat(1_500_000));
                f.runDisk();
            }
            assertThat(f.journal.endPosition() - f.journal.oldestPosition()).isEqualTo(44 * Frame.LARGE_SPAN);
            assertThatThrownBy(() -> JournalFixture.readAll(reader)).isInstanceOf(PositionGoneException.class);
        }
    }

    @Test
    void aReaderGoesOnWhileFilesComeAndGo() throws Exception {
        MemoryStorage storage = new MemoryStorage();
        try (JournalFixture f = fixture(0);
                JournalReader quick = f.journal.reader(0);
                JournalReader slow = f.journal.reader(0)) {
            f.journal.beginEpoch(new Epoch(1, 1));
            fill(f, 20);
            long attached = f.journal.writtenPosition();
            f.journal.attach(storage);
            fill(f, 20);
            List<String> read = JournalFixture.readAll(quick);
            f.journal.flush();
            f.journal.detach();
            assertThat(JournalFixture.oldest(storage)).isEqualTo(attached);
            assertThat(JournalFixture.scan(storage)).isEqualTo(f.appended.subList(20, 40));
            fill(f, 20);
            read.addAll(JournalFixture.readAll(quick));
            assertThat(read).isEqualTo(f.appended);
            assertThat(JournalFixture.readAll(slow)).isEqualTo(f.appended);
            assertThat(JournalScan.run(storage, attached, (frame, length, position, next) -> {})
                            .epochs())
                    .isEqualTo(f.journal.epochs());
        }
    }

    /** {@code appendonly no} is what helps when the disk is gone. */
    @Test
    void aLogWhoseDiskHasFailedGoesOnWithout() throws Exception {
        FaultyStorage storage = new FaultyStorage(new MemoryStorage());
        try (JournalFixture f = fixture(0);
                JournalReader reader = f.journal.reader(0)) {
            f.journal.attach(storage);
            storage.failSyncs(true);
            while (f.journal.hasRoomFor(1000)) {
                f.set("k", "x".repeat(1000));
                f.runDisk();
            }
            assertThatThrownBy(f.journal::flush).isInstanceOf(IOException.class);
            f.journal.detach();
            f.runDisk();
            assertThat(f.journal.refusal()).isEmpty();
            assertThat(f.journal.hasRoomFor(1000)).isTrue();
            f.set("last", "1");
            assertThat(JournalFixture.readAll(reader)).isEqualTo(f.appended);
        }
    }

    private static void fill(JournalFixture f, int frames) {
        for (int i = 0; i < frames; i++) {
            f.set("k" + i, "x".repeat(i % 10 == 0 ? 40_000 : 1000));
            f.runDisk();
        }
    }

    @Test
    void aReaderThatWaitsIsWokenOnce() throws Exception {
        try (JournalFixture f = fixture(0);
                JournalReader reader = f.journal.reader(0)) {
            int[] woken = new int[1];
            assertThat(reader.wakeWhenMore(() -> woken[0]++)).isTrue();
            f.set("a", "1");
            f.set("b", "2");
            assertThat(woken[0]).isEqualTo(1);
            assertThat(reader.wakeWhenMore(() -> woken[0]++))
                    .as("there is something")
                    .isFalse();
            assertThat(JournalFixture.readAll(reader)).isEqualTo(f.appended);
            assertThat(reader.wakeWhenMore(() -> woken[0]++)).isTrue();
            f.journal.close();
            assertThat(woken[0]).as("the end wakes too").isEqualTo(2);
            assertThatThrownBy(() -> JournalFixture.readAll(reader)).isInstanceOf(JournalClosedException.class);
            assertThatThrownBy(() -> f.journal.reader(reader.position())).isInstanceOf(JournalClosedException.class);
        }
    }

    @Test
    void bytesCountWhatPositionsDoNot() throws IOException {
        try (JournalFixture f = fixture(0)) {
            f.set("a", "x".repeat(100_000));
            long first = f.journal.endPosition();
            f.set("b", "x".repeat(1000));
            long second = f.journal.endPosition();
            f.set("c", "x".repeat(200_000));
            f.runDisk();
            long end = f.journal.endPosition();
            assertThat(f.journal.bytesAt(first) - f.journal.bytesAt(0)).isBetween(100_000L, 100_100L);
            assertThat(f.journal.bytesAt(second) - f.journal.bytesAt(first)).isEqualTo(second - first);
            assertThat(f.journal.bytesAt(end) - f.journal.bytesAt(second)).isBetween(200_000L, 200_100L);
        }
    }

    /** A group leaves its appender with memory for the next one; that is no frame that waits. */
    @Test
    void oneFrameHasRoomHoweverLargeAlsoAfterAGroup() throws IOException {
        try (JournalFixture f = fixture(0)) {
            f.group(() -> f.set("a", "b"));
            assertThat(f.journal.hasRoomFor(5_000_000)).isTrue();
        }
    }
}
