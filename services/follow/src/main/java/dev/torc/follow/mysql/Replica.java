package dev.torc.follow.mysql;

import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A replica from which applications load values. A thread of its own asks how far it is, so that it blocks nobody. */
final class Replica implements AutoCloseable {
    private static final long PAUSE_MS = 20;
    private static final long RETRY_MS = 500;

    private final MysqlDatabase database;
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile boolean isPrimary;
    private volatile @Nullable Gtids replayed;
    private volatile @Nullable String failure;

    private Replica(MysqlDatabase database) {
        this.database = database;
    }

    static Replica watch(MysqlDatabase database, Dialect dialect, String primaryId) {
        Replica replica = new Replica(database);
        Thread.ofPlatform().name("replica").daemon().start(() -> replica.run(dialect, primaryId));
        return replica;
    }

    /** Servers that replicate from each other have different ids. */
    static String idOf(Session session) throws IOException {
        return session.row("SELECT @@server_id").text(0);
    }

    private void run(Dialect dialect, String primaryId) {
        try {
            do {
                try (Session session = database.connectToServer()) {
                    isPrimary = idOf(session).equals(primaryId);
                    do {
                        replayed = dialect.replayed(session);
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
    boolean shows(Dialect dialect, Gtids commits) {
        return isPrimary || dialect.hasReached(Objects.requireNonNullElseGet(replayed, Gtids::new), commits);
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
