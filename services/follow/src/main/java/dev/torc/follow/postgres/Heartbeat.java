package dev.torc.follow.postgres;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends the time through the database's log, five times a second. It reads the clock first and commits afterwards. So
 * when a beat comes out of the log, every commit from before its time has come out too.
 *
 * <p>Any user of the database can write such a message. Only those with this object's random word count.
 */
final class Heartbeat implements AutoCloseable {
    static final String PREFIX = "torc";

    private static final long PAUSE_MS = 200;
    private static final long PAUSE_MAX_MS = 2_000;

    /** A look at thousands of partitions takes a while. A longer pause then spares the database. */
    private static final int PAUSE_FACTOR = 10;

    /** Looks at the database after a beat's time was taken. */
    @FunctionalInterface
    interface Look {
        /** Returns whether the log has all that the rules need. An exception ends the beats. */
        boolean isWhole(Connection connection) throws SQLException, IOException;
    }

    private final String word = UUID.randomUUID() + " ";
    private final CountDownLatch closing = new CountDownLatch(1);

    /** @param failed hears why the beats have ended, on their thread */
    void start(Database database, Look look, Consumer<IOException> failed) {
        Thread.ofPlatform().name("heartbeat").daemon().start(() -> {
            try (Connection connection = database.connect()) {
                long pauseMs;
                do {
                    long beginNs = System.nanoTime();
                    long timeMs = System.currentTimeMillis();
                    String beat = word + (look.isWhole(connection) ? timeMs : 0);
                    pauseMs = Math.max(
                            PAUSE_MS, PAUSE_FACTOR * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));
                    Database.ask(connection, "SELECT pg_logical_emit_message(true, ?, ?::text)", PREFIX, beat);
                } while (!closing.await(Math.min(pauseMs, PAUSE_MAX_MS), TimeUnit.MILLISECONDS));
            } catch (SQLException e) {
                failed.accept(database.failure(e));
            } catch (IOException e) {
                failed.accept(e);
            } catch (InterruptedException | RuntimeException e) {
                failed.accept(new IOException("the heartbeat has ended: " + e, e));
            }
        });
    }

    /** Returns the time in a message of the log, or 0 if it is no beat of this object. */
    long timeOf(String message) {
        String time = message.startsWith(word) ? message.substring(word.length()) : "";
        return time.matches("[0-9]{1,18}") ? Long.parseLong(time) : 0;
    }

    @Override
    public void close() {
        closing.countDown();
    }
}
