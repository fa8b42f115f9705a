package dev.torc.sync;

import dev.torc.copy.CopyAgainException;
import dev.torc.copy.FatalException;
import dev.torc.nodes.NoFeedException;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.sync.Progress.Phase;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies the slots of one primary and follows them until the user stops it, in the best way that the server offers.
 * Opens a new link if one breaks.
 */
final class SourceSync {
    private static final long RETRY_MS = 1_000;

    /** Each snapshot costs the source a fork, so the copy ends when so many in a row have failed. */
    private static final int SNAPSHOTS_MAX = 5;

    private final Job job;
    private final BitSet slots;
    private final Progress progress;
    private final int index;
    private final Position since;
    private volatile Position reached;
    private Node primary;
    private @Nullable Node lastRead;
    private String lastProblem = "";

    /**
     * @param since position up to which the target already has everything, or {@link Position#NONE}
     * @param index index of this primary in the progress
     */
    SourceSync(Job job, Node primary, BitSet slots, Position since, Progress progress, int index) {
        this.job = job;
        this.primary = primary;
        this.slots = slots;
        this.since = since;
        this.reached = since.atLeast();
        this.progress = progress;
        this.index = index;
    }

    /**
     * Returns the position up to which the target has everything, or {@link Position#NONE} if unknown. Any thread may
     * call this.
     */
    Position reached() {
        return reached;
    }

    /** Runs until the user stops it, or until the target has all that the source had at {@link Progress#end}. */
    void run() throws IOException {
        try (Copy copy = new Copy(job, slots, progress, index, since, position -> reached = position)) {
            ReplicaSource replica = new ReplicaSource(copy);
            while (!progress.isStopped()) {
                try {
                    read(chooseServer(copy.position()), copy, replica);
                    progress.ended();
                    return;
                } catch (CopyAgainException e) {
                    copy.startOver(e);
                } catch (IOException e) {
                    if (!mayPass(e, copy)) {
                        throw e;
                    }
                    if (replica.unfinishedSnapshots() >= SNAPSHOTS_MAX) {
                        throw new IOException(SNAPSHOTS_MAX + " snapshots in a row have failed: " + e.getMessage(), e);
                    }
                    lastProblem = copy.phase() == Phase.FOLLOWS ? "" : lastProblem;
                    tellOnce(e);
                    copy.report(Phase.RECONNECTS, 1);
                    Progress.pause(RETRY_MS);
                    findPrimary();
                }
            }
        }
    }

    private SourceServer chooseServer(Position position) throws IOException {
        NodeAccess access = job.from().access();
        SourceServer server = job.mayReadReplica()
                ? SourceServer.preferReplica(access, primary, position)
                : new SourceServer(access, primary, primary);
        if (server.isReplica() && !server.node().equals(lastRead)) {
            job.messages()
                    .accept("reading from the replica " + server.node().address()
                            + " (--from-primary reads from its primary)");
        }
        lastRead = server.node();
        return server;
    }

    private void read(SourceServer server, Copy copy, ReplicaSource replica) throws IOException {
        try (NodeClient client = server.connect()) {
            boolean isTorc = client.info("server").isTorc();
            try {
                if (isTorc) {
                    FeedSource.run(server, copy);
                } else {
                    replica.run(server, client);
                }
            } catch (NoFeedException e) {
                if (isTorc && e.isForLackOfRights()) {
                    job.messages().accept("all keys are scanned repeatedly, because this user may not run TORC FEED");
                }
                ScanSource.run(server, client, copy);
            }
        }
    }

    /** Finds the primary again, because it may be another server after a failover. */
    private void findPrimary() {
        try {
            primary = job.from().now().primary(slots.nextSetBit(0));
        } catch (IOException e) {
            tellOnce(e);
        }
    }

    /**
     * Returns whether another attempt may succeed. At the beginning, a server that does not answer is reported to the
     * user instead.
     */
    private static boolean mayPass(IOException e, Copy copy) {
        if (e instanceof RefusedException refused) {
            return refused.isForTheMoment();
        }
        return copy.wasBegun()
                && !(e instanceof FatalException)
                && !Thread.currentThread().isInterrupted();
    }

    private void tellOnce(IOException e) {
        String problem = e.getMessage() + ". Trying again";
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            job.messages().accept(problem);
        }
    }
}
