package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.memory.Memory;
import dev.torc.peers.Nightly;
import dev.torc.storage.MemoryStorage;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A replica's log has its primary's frames, and nothing that is none. */
class ReplicaAppenderTest {
    private static final int DATABASES = 16;
    private static final JournalSettings SETTINGS =
            new JournalSettings(256 << 10, 1 << 20, 64 << 10, 1 << 20, 1, FsyncPolicy.ALWAYS, 1 << 20);

    private static final EpochTable EPOCHS = EpochTable.EMPTY.begin(new Epoch(3, 33), 800);

    @Test
    void aReplicaHasThePrimarysFramesAtTheirPositions() throws Exception {
        MemoryStorage files = new MemoryStorage();
        try (JournalFixture primary = new JournalFixture(SETTINGS, 8000, EPOCHS);
                JournalReader reader = primary.journal.reader(8000);
                JournalFixture replica = new JournalFixture(files, SETTINGS, JournalCheck.none(8000, EPOCHS))) {
            ReplicaAppender appender = replica.journal.replicaAppender(DATABASES);
            appender.epochs(primary.journal.epochs());
            for (int i = 0; i < 500; i++) {
                primary.append(primary.changes.setInSlot("k" + i, "x".repeat(i % 20 == 0 ? 50_000 : 300)));
                primary.runDisk();
                if (i % 7 == 0) {
                    copy(reader, appender);
                    replica.runDisk();
                }
            }
            copy(reader, appender);
            replica.runDisk();
            assertThat(replica.journal.endPosition()).isEqualTo(primary.journal.endPosition());
            assertThat(replica.journal.epochs()).isEqualTo(primary.journal.epochs());
            assertThat(JournalFixture.scan(files)).isEqualTo(primary.appended);
            try (JournalReader chained = replica.journal.reader(8000)) {
                assertThat(JournalFixture.readAll(chained)).isEqualTo(primary.appended);
            }
        }
    }

    static void copy(JournalReader from, ReplicaAppender to) throws Exception {
        while (from.poll((frame, length, position, next) -> take(to, frame, length, next)) > 0) {}
    }

    private static void take(ReplicaAppender to, long frame, long length, long next) {
        try {
            long bytes = Frame.padded(Frame.length(Memory.getLong(frame)));
            assertThat(bytes).isBetween(length, length + 7);
            assertThat(to.check(frame, bytes)).isEqualTo(bytes);
        } catch (BadFrameException e) {
            throw new AssertionError(e);
        }
        assertThat(to.hasRoom()).isTrue();
        to.append();
        assertThat(to.end()).isEqualTo(next);
    }

    @Test
    void epochsOfAnotherHistoryAreRefused() throws Exception {
        EpochTable mine = EpochTable.EMPTY.begin(new Epoch(1, 11), 0);
        try (JournalFixture replica = new JournalFixture(SETTINGS, 800, mine)) {
            ReplicaAppender appender = replica.journal.replicaAppender(DATABASES);
            appender.epochs(mine.begin(new Epoch(2, 22), 1600));
            assertThat(replica.journal.epochs().entries()).hasSize(2);
            assertThatThrownBy(() -> appender.epochs(EpochTable.EMPTY.begin(new Epoch(1, 12), 0)))
                    .isInstanceOf(BadFrameException.class);
            assertThatThrownBy(() -> appender.epochs(mine.begin(new Epoch(2, 23), 400)))
                    .as("the primary has lost what this one has")
                    .isInstanceOf(BadFrameException.class);
        }
    }

    /** A good frame, and everything that can be wrong with it in one bit. */
    @Test
    void aFrameWithAFlippedBitIsRefused() throws Exception {
        try (Arena arena = Arena.ofConfined();
                JournalFixture replica = new JournalFixture(SETTINGS, 0, EpochTable.EMPTY)) {
            ReplicaAppender appender = replica.journal.replicaAppender(DATABASES);
            byte[] good = frame();
            long frame = arena.allocate(good.length, 8).address();
            for (int bit = 0; bit < good.length * 8; bit++) {
                byte[] bad = good.clone();
                bad[bit / 8] ^= (byte) (1 << bit % 8);
                Memory.copy(bad, 0, frame, bad.length);
                assertThatThrownBy(() -> appender.check(frame, good.length))
                        .as("bit %d", bit)
                        .isInstanceOf(BadFrameException.class);
                assertThatThrownBy(appender::append).isInstanceOf(IllegalStateException.class);
            }
            for (int available = 0; available < good.length; available++) {
                int bytes = available;
                assertThatThrownBy(() -> appender.check(frame, bytes)).isInstanceOf(BadFrameException.class);
            }
            Memory.copy(good, 0, frame, good.length);
            assertThat(appender.check(frame, good.length + 100)).isEqualTo(good.length);
            appender.append();
            assertThatThrownBy(() -> appender.check(frame, good.length))
                    .as("the same once more")
                    .isInstanceOf(BadFrameException.class)
                    .hasMessageContaining("frame position 0 (expected: " + good.length);
        }
    }

    private static byte[] frame() throws Exception {
        List<byte[]> frames = new ArrayList<>();
        try (JournalFixture primary = new JournalFixture(SETTINGS, 0, EpochTable.EMPTY);
                JournalReader reader = primary.journal.reader(0)) {
            primary.append(primary.changes.setInSlot("key", "value"));
            reader.poll(
                    (frame, length, position, next) -> frames.add(Memory.toArray(frame, (int) Frame.padded(length))));
        }
        return frames.getFirst();
    }

    /** Anything may come: whole frames with right checksums too, so that the fuzzer gets behind them. */
    @FuzzTest
    void anythingIsRefusedOrAFrame(byte[] input) throws Exception {
        tryAppend(input);
    }

    @Test
    void whatIsNotRefusedCanBeReadBack() throws Exception {
        assertThat(takenOfDamagedFrames(0, 500)).isBetween(20, 480);
    }

    @Nightly
    @Test
    void whatIsNotRefusedCanBeReadBackWithMoreSeeds() throws Exception {
        assertThat(takenOfDamagedFrames(500, 3000)).isBetween(100, 2400);
    }

    /** Damages a frame by each seed. Returns how many of them a replica takes. */
    private int takenOfDamagedFrames(long firstSeed, long endSeed) throws Exception {
        byte[] good = frame();
        int taken = 0;
        for (long seed = firstSeed; seed < endSeed; seed++) {
            Random random = new Random(seed);
            byte[] effects = new byte[Effects.HEADER + "keyvalue".length()];
            System.arraycopy(good, Frame.HEADER, effects, 0, effects.length);
            for (int i = random.nextInt(4); i > 0; i--) {
                effects[random.nextInt(effects.length)] = (byte) random.nextInt(256);
            }
            taken += tryAppend(effects) ? 1 : 0;
        }
        return taken;
    }

    /** Takes bytes for the effects of a frame whose rest is right. */
    private static boolean tryAppend(byte[] input) throws Exception {
        int body = Math.min(input.length, 10_000);
        int length = Frame.HEADER + Math.max(body, Effects.HEADER) + Frame.TRAILER;
        try (Arena arena = Arena.ofConfined();
                JournalFixture replica = new JournalFixture(SETTINGS, 0, EpochTable.EMPTY);
                JournalReader reader = replica.journal.reader(0)) {
            long frame = arena.allocate(Frame.padded(length), 8).address();
            Memory.putLong(frame, Frame.word(length));
            Memory.copy(input, 0, frame + Frame.HEADER, body);
            Frame.seal(frame, length, 0, new Checksum(frame, length));
            ReplicaAppender appender = replica.journal.replicaAppender(DATABASES);
            try {
                appender.check(frame, Frame.padded(length));
            } catch (BadFrameException e) {
                assertThat(e).hasMessageContaining("expected");
                return false;
            }
            appender.append();
            assertThat(JournalFixture.readAll(reader)).hasSize(1);
            return true;
        }
    }
}
