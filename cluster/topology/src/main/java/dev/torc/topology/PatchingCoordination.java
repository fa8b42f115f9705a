package dev.torc.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A coordination service that fetches only what has changed in a large topology. Its users read and write the whole
 * topology as usual.
 *
 * <p>A commit of the topology also creates a {@link Patch}. A read asks for the topology's version, and applies the
 * patches since the version that it had last. Patches only save traffic: the whole topology is always written, and it
 * is read whenever a patch is missing or does not fit. So processes that know no patches can be in the same cluster.
 *
 * <p>One compare-and-set of the whole text still decides each change. Readers are many and writers few, so patches cut
 * the traffic of a join in a cluster of 500 nodes to a fortieth.
 *
 * <p>Any thread may call this class if the service allows that. Only answers change its state.
 */
public final class PatchingCoordination implements Coordination {
    /** A reader that is more versions behind reads the whole topology. The active manager deletes older patches. */
    public static final int MAX_PATCHES = 64;

    /** A topology of up to this many bytes is read whole. That takes one request, and a patch takes two. */
    private static final int SMALL = 2 << 10;

    private final Coordination service;
    private final BinaryOperator<byte[]> apply;

    /** The topology that was read or written last, or null if there is none or it is small. */
    private volatile @Nullable Versioned known;

    /** The connection of the last whole read. After a restore, the same version may have other content. */
    private volatile long knownConnection;

    public PatchingCoordination(Coordination service) {
        this(service, Patch::apply);
    }

    /** @param apply replaces {@link Patch#apply}, so that many nodes in one process can share its results */
    public PatchingCoordination(Coordination service, BinaryOperator<byte[]> apply) {
        this.service = service;
        this.apply = apply;
    }

    @Override
    public long connection() {
        return service.connection();
    }

    @Override
    public void read(String path, ReadReply reply) {
        if (!path.equals(Paths.TOPOLOGY)) {
            service.read(path, reply);
        } else if (known == null || knownConnection != connection()) {
            readWhole(reply);
        } else {
            service.version(path, (outcome, version) -> {
                if (outcome == Outcome.DONE) {
                    catchUp(version, reply);
                } else {
                    reply.read(outcome, null);
                }
            });
        }
    }

    /** Asks for all missing patches at once. They arrive in order, and the last one completes the read. */
    private void catchUp(int newest, ReadReply reply) {
        Versioned from = known;
        if (from == null || newest < from.version() || newest - from.version() > MAX_PATCHES) {
            readWhole(reply);
        } else if (newest == from.version()) {
            reply.read(Outcome.DONE, from);
        } else {
            for (int version = from.version() + 1; version < newest; version++) {
                readPatch(version, () -> {});
            }
            readPatch(newest, () -> {
                Versioned reached = known;
                if (reached != null && reached.version() >= newest) {
                    reply.read(Outcome.DONE, reached);
                } else {
                    readWhole(reply);
                }
            });
        }
    }

    private void readPatch(int version, Runnable then) {
        service.read(Paths.patch(version), (outcome, patch) -> {
            Versioned from = known;
            if (patch != null && from != null && from.version() == version - 1) {
                try {
                    remember(new Versioned(apply.apply(from.value(), patch.value()), version));
                } catch (MalformedException e) {
                    known = null;
                }
            }
            then.run();
        });
    }

    private void readWhole(ReadReply reply) {
        long connection = connection();
        service.read(Paths.TOPOLOGY, (outcome, found) -> {
            if (outcome == Outcome.DONE) {
                remember(found);
                knownConnection = connection;
            }
            reply.read(outcome, found);
        });
    }

    private void remember(@Nullable Versioned found) {
        known = found != null && (found.value().length > SMALL || Packed.isPacked(found.value())) ? found : null;
    }

    @Override
    public void commit(List<Change> changes, CommitReply reply) {
        Versioned from = known;
        for (Change change : changes) {
            if (from != null
                    && change instanceof Change.Put put
                    && put.path().equals(Paths.TOPOLOGY)
                    && put.expectedVersion() == from.version()) {
                commitWithPatch(changes, from, new Versioned(put.value(), from.version() + 1), reply);
                return;
            }
        }
        service.commit(changes, reply);
    }

    private void commitWithPatch(List<Change> changes, Versioned from, Versioned to, CommitReply reply) {
        List<Change> all = new ArrayList<>(changes);
        byte[] patch = Patch.between(from.value(), to.value());
        if (patch.length < to.value().length / 2) {
            all.add(new Change.Create(Paths.patch(to.version()), patch));
        }
        service.commit(all, outcome -> {
            Versioned last = known;
            if (outcome == Outcome.DONE && last != null && last.version() == from.version()) {
                remember(to);
            }
            reply.committed(outcome);
        });
    }

    @Override
    public void version(String path, VersionReply reply) {
        service.version(path, reply);
    }

    @Override
    public void children(String path, ChildrenReply reply) {
        service.children(path, reply);
    }

    @Override
    public Watch watch(String path, Runnable notice) {
        return service.watch(path, notice);
    }
}
