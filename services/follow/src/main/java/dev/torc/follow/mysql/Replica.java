package dev.torc.follow.mysql;

import dev.torc.follow.mysql.LateReaders.Commits;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A replica from which applications load values. A thread of its own asks how far it is, so that it blocks nobody. */
final class Replica implements AutoCloseable {
    private static final long PAUSE_MS = 20;
    private static final long RETRY_MS = 500;

    private final MysqlDatabase database;
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile Predicate<Commits> shown = _ -> false;
    private volatile @Nullable String failure;

    private Replica(MysqlDatabase database) {
        this.database = database;
    }

    static Replica watch(MysqlDatabase database, Dialect dialect, ServerIdentity primary) {
        Replica replica = new Replica(database);
        Thread.ofPlatform().name("replica").daemon().start(() -> replica.run(dialect, primary));
        return replica;
    }

    private void run(Dialect dialect, ServerIdentity primary) {
        try {
            do {
                try (Session session = database.connectToServer()) {
                    ServerIdentity own = ServerIdentity.of(session);
                    boolean isGaleraPeer =
                            own.isGaleraNode() && own.galeraCluster().equals(primary.galeraCluster());
                    if (isGaleraPeer) {
                        ServerIdentity.readCausally(session);
                    }
                    do {
                        long askedNs = System.nanoTime();
                        Gtids replayed = dialect.replayed(session);
                        // The GTIDs of Galera nodes cannot be compared, but a causal read has waited for earlier
                        // commits.
                        shown = commits -> isGaleraPeer
                                ? askedNs - commits.readNs() > 0
                                : own.equals(primary) || dialect.hasReached(replayed, commits.gtids());
                        failure = null;
                    } while (!closing.await(PAUSE_MS, TimeUnit.MILLISECONDS));
                } catch (IOException e) {
                    failure = Problem.of(e);
                }
            } while (!closing.await(RETRY_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether its readers see some commits. That holds too if it has become the primary. */
    boolean shows(Commits commits) {
        return shown.test(commits);
    }

    /** Says why it does not show a commit. */
    String problem() {
        String why = failure;
        return "the replica " + database
                + (why == null ? " has not replayed a commit yet" : " does not answer: " + why);
    }

    @Override
    public void close() {
        closing.countDown();
    }
}
