package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.storage.FaultyStorage;
import dev.torc.storage.MemoryStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Two nodes write, follow each other, lose power, fail to write and come back, in any order, both as primary too.
 * Beside each stands what it has appended: whenever one is to follow the other, what their epochs say to be common is
 * exactly that, and the follower then has the same log.
 *
 * <p>{@code -Dtorc.seeds=N} runs more of them.
 */
class EpochModelTest {
    private static final long SEEDS = Long.getLong("torc.seeds", 50);
    private static final int STEPS = 80;

    private int follows;
    private int copies;
    private int diverged;

    /** A log, its disk, and what it should have. */
    private static final class Node implements AutoCloseable {
        final Random random;
        MemoryStorage disk = new MemoryStorage();
        FaultyStorage storage = new FaultyStorage(disk);
        TreeMap<Long, String> frames = new TreeMap<>();
        JournalFixture f;
        boolean leads;
        ReplicaAppender following;

        Node(Random random) throws IOException {
            this.random = random;
            f = open(JournalCheck.none(0, EpochTable.EMPTY));
        }

        private JournalFixture open(JournalCheck check) throws IOException {
            leads = false;
            following = null;
            return new JournalFixture(storage, JournalFixture.small(FsyncPolicy.EVERYSEC), check);
        }

        long end() {
            return f.journal.endPosition();
        }

        void lead() {
            f.journal.beginEpoch(new Epoch(f.journal.epochs().newest().number() + 1, random.nextLong() | 1));
            leads = true;
            following = null;
        }

        void write(String key) {
            long position = end();
            f.append(f.changes.setInSlot(key, "x".repeat(random.nextInt(12) == 0 ? 33_000 : 100)));
            frames.put(position, f.appended.getLast());
        }

        void runDisk() {
            f.nowNs += 400_000_000;
            f.journal.runOnce(f.nowNs);
        }

        /** The power fails; without any file the node is an empty one. */
        void crash() throws IOException {
            f.close();
            disk = disk.crash(random);
            storage = new FaultyStorage(disk);
            List<String> found = new ArrayList<>();
            long oldest = JournalFixture.oldest(disk);
            JournalCheck check = JournalScan.run(storage, oldest, JournalFixture.collectInto(found));
            f = open(check);
            if (check.segments() == 0) {
                frames.clear();
            }
            frames.tailMap(end(), true).clear();
            assertThat(found).isEqualTo(List.copyOf(frames.tailMap(oldest, true).values()));
        }

        void copyOf(Node primary) throws IOException {
            f.close();
            disk = new MemoryStorage();
            storage = new FaultyStorage(disk);
            f = open(JournalCheck.none(primary.end(), primary.f.journal.epochs()));
            frames = new TreeMap<>(primary.frames);
        }

        @Override
        public void close() throws IOException {
            f.close();
        }
    }

    @Large
    @Test
    void whatIsCommonIsFoundWhateverHappened() throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                run(new Random(seed));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertThat(follows).isGreaterThan(50);
        assertThat(diverged).isGreaterThan(10);
        assertThat(copies).isGreaterThan(2);
    }

    private void run(Random random) throws Exception {
        try (Node one = new Node(random);
                Node two = new Node(random)) {
            one.lead();
            for (int step = 0; step < STEPS; step++) {
                Node node = random.nextBoolean() ? one : two;
                Node other = node == one ? two : one;
                switch (random.nextInt(12)) {
                    case 0 -> node.crash();
                    case 1 -> {
                        node.crash();
                        node.lead();
                    }
                    case 2 -> node.lead();
                    case 3 -> node.storage.failAfter(random.nextInt(5), 1 + random.nextInt(3));
                    case 4, 5 -> follow(node, other);
                    default -> go(node, other, "s" + step + " ");
                }
                one.runDisk();
                two.runDisk();
            }
        }
    }

    /** A replica gets some frames, a primary writes some. */
    private static void go(Node node, Node other, String value) throws Exception {
        if (node.following != null) {
            if (other.leads) {
                try (JournalReader reader = other.f.journal.reader(node.end())) {
                    take(reader, node, other);
                } catch (PositionGoneException e) {
                    node.following = null; // its frames are gone, or another epoch began before
                }
            }
        } else if (node.leads) {
            for (int i = node.random.nextInt(5); i > 0 && node.f.journal.hasRoomFor(34_000); i--) {
                node.write(value + i);
            }
        }
    }

    private void follow(Node node, Node primary) throws Exception {
        if (!primary.leads) {
            return;
        }
        long common = EpochTable.commonPosition(
                node.f.journal.epochs(), node.end(), primary.f.journal.epochs(), primary.end());
        if (common == EpochTable.GONE || JournalFixture.oldest(node.disk) > common) {
            node.copyOf(primary);
            copies++;
        } else {
            assertThat(common)
                    .as(
                            "%s up to %d, %s up to %d",
                            node.f.journal.epochs(), node.end(), primary.f.journal.epochs(), primary.end())
                    .isEqualTo(common(node, primary));
            diverged += common < node.end() ? 1 : 0;
            if (common < node.end()) {
                node.copyOf(primary);
            }
            follows++;
        }
        assertThat(node.end()).isLessThanOrEqualTo(primary.end());
        node.leads = false;
        node.following = node.f.journal.replicaAppender(16);
        node.following.epochs(primary.f.journal.epochs());
        try (JournalReader reader = primary.f.journal.reader(node.end())) {
            take(reader, node, primary);
        } catch (PositionGoneException e) {
            node.copyOf(primary);
            copies++;
        }
    }

    private static void take(JournalReader reader, Node node, Node primary) throws Exception {
        int polls = 1 + node.random.nextInt(3);
        EpochTable epochs = primary.f.journal.epochs();
        if (EpochTable.commonPosition(node.f.journal.epochs(), node.end(), epochs, primary.end()) != node.end()) {
            node.following = null;
            return; // the link would break here
        }
        node.following.epochs(epochs);
        while (polls-- > 0) {
            long before = node.end();
            reader.poll((frame, length, position, next) -> {
                if (position != node.following.end()) {
                    return; // there was no room for the one before
                }
                try {
                    node.following.check(frame, Frame.padded(length));
                } catch (BadFrameException e) {
                    throw new AssertionError(e);
                }
                if (node.following.hasRoom()) {
                    node.following.append();
                }
            });
            node.frames.putAll(primary.frames.subMap(before, node.end()));
        }
    }

    /** The end of what two logs have in common, by what they should have. */
    private static long common(Node one, Node two) {
        for (Map.Entry<Long, String> frame : one.frames.entrySet()) {
            if (!frame.getValue().equals(two.frames.get(frame.getKey()))) {
                return frame.getKey();
            }
        }
        return Math.min(one.end(), two.end());
    }
}
