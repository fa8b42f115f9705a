package dev.torc.member.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Paths;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/** A coordination tree in memory, with ZooKeeper's limit for a commit and with connections that fail on demand. */
final class MemoryTree {
    /** What happens to a commit of the definitions' head. */
    enum Fault {
        REQUEST_LOST,
        ANSWER_LOST,
        /** The answer is lost, and the connection stays away. */
        CUT_OFF
    }

    private final List<Runnable> notices = new ArrayList<>();
    private Map<String, Versioned> values = new TreeMap<>();
    private long writtenBytes;

    synchronized void forgetEverything() {
        values = new TreeMap<>();
        notices.forEach(Runnable::run);
    }

    synchronized Map<String, Versioned> copy() {
        return Map.copyOf(values);
    }

    synchronized void restore(Map<String, Versioned> copy) {
        values = new TreeMap<>(copy);
        notices.forEach(Runnable::run);
    }

    synchronized long storedBytes() {
        return values.values().stream().mapToLong(found -> found.value().length).sum();
    }

    synchronized long writtenBytes() {
        return writtenBytes;
    }

    private synchronized Outcome apply(List<Change> changes) {
        Map<String, Versioned> next = new TreeMap<>(values);
        int bytes = 0;
        for (Change change : changes) {
            Versioned old = next.get(change.path());
            int expected = switch (change) {
                case Change.Create create -> {
                    next.put(change.path(), new Versioned(create.value(), 0));
                    bytes += create.value().length;
                    yield -1;
                }
                case Change.Put put -> {
                    next.put(change.path(), new Versioned(put.value(), put.expectedVersion() + 1));
                    bytes += put.value().length;
                    yield put.expectedVersion();
                }
                case Change.Delete delete -> {
                    next.remove(change.path());
                    yield delete.expectedVersion();
                }
                case Change.Check check -> check.expectedVersion();
            };
            if (expected != (old == null ? -1 : old.version())) {
                return Outcome.CONFLICT;
            }
        }
        assertThat(bytes).isLessThanOrEqualTo(ZooKeeperCoordination.MAX_COMMIT_BYTES);
        writtenBytes += bytes;
        values = next;
        if (changesHead(changes)) {
            notices.forEach(Runnable::run);
        }
        return Outcome.DONE;
    }

    private static boolean changesHead(List<Change> changes) {
        return changes.getLast().path().equals(Paths.DEFINITIONS) && !(changes.getLast() instanceof Change.Check);
    }

    /** One node's connection. */
    final class Connection implements Coordination {
        final Queue<Fault> faults = new ArrayDeque<>();
        volatile boolean isCut;

        private Outcome state() {
            return isCut ? Outcome.UNAVAILABLE : Outcome.DONE;
        }

        @Override
        public long connection() {
            return 0;
        }

        @Override
        public void read(String path, ReadReply reply) {
            synchronized (MemoryTree.this) {
                reply.read(state(), values.get(path));
            }
        }

        @Override
        public void version(String path, VersionReply reply) {
            read(path, (outcome, found) -> reply.version(outcome, found == null ? -1 : found.version()));
        }

        @Override
        public void children(String path, ChildrenReply reply) {
            synchronized (MemoryTree.this) {
                reply.children(
                        state(),
                        values.keySet().stream()
                                .filter(each -> each.startsWith(path + "/"))
                                .map(each -> each.substring(path.length() + 1))
                                .toList());
            }
        }

        @Override
        public void commit(List<Change> changes, CommitReply reply) {
            synchronized (MemoryTree.this) {
                Fault fault = changesHead(changes) ? faults.poll() : null;
                Outcome outcome = isCut || fault == Fault.REQUEST_LOST ? Outcome.UNAVAILABLE : apply(changes);
                if (fault == Fault.CUT_OFF) {
                    isCut = true;
                }
                reply.committed(fault == null ? outcome : Outcome.UNKNOWN);
            }
        }

        @Override
        public Watch watch(String path, Runnable notice) {
            synchronized (MemoryTree.this) {
                notices.add(notice);
            }
            notice.run();
            return () -> {};
        }
    }
}
