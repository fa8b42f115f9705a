package dev.torc.follow.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the follower's slot at a former primary that has come back as a standby. Nobody reads it there. It keeps log,
 * and through {@code hot_standby_feedback} it keeps VACUUM on the new primary from removing old rows.
 *
 * <p>Patroni may keep a copy of the slot at each standby. A copy moves on. So a slot is dropped only if it is behind
 * the place that the primary's slot had a whole pause ago.
 */
final class LeftoverSlots implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeftoverSlots.class);

    /** PostgreSQL 17 can keep copies itself, and marks them as synced. */
    private static final String IS_LEFT = """
            pg_is_in_recovery() AND EXISTS (SELECT FROM pg_replication_slots s
                WHERE slot_name = ? AND database = current_database() AND plugin = 'pgoutput' AND NOT active
                    AND confirmed_flush_lsn - '0/0' < ?::numeric AND to_jsonb(s) ->> 'synced' IS DISTINCT FROM 'true')""";

    private final List<Database> servers = new ArrayList<>();
    private final ReplicationSlot slot;
    private final Duration pause;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("leftover slots").unstarted(this::run);
    private volatile long confirmed;

    /** Looks only at the hosts that the addresses name. */
    LeftoverSlots(Database database, List<Database> standbys, ReplicationSlot slot, Duration pause) {
        servers.addAll(database.eachHost());
        standbys.forEach(standby -> servers.addAll(standby.eachHost()));
        this.slot = slot;
        this.pause = pause;
    }

    /** Notes how far the primary's slot is. The first call starts the looks. */
    synchronized void primaryIsAt(long position) {
        confirmed = position;
        if (servers.size() > 1 && thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    private void run() {
        try {
            for (long before = confirmed; !closing.await(pause.toMillis(), TimeUnit.MILLISECONDS); before = confirmed) {
                dropBefore(before);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Drops the slot at each standby that answers, if it stands before a position. */
    void dropBefore(long position) {
        for (Database server : servers) {
            try (Connection connection = server.connect()) {
                if (Database.is(connection, IS_LEFT, slot.name(), String.valueOf(position))) {
                    drop(server, connection);
                }
            } catch (SQLException e) {
                LOG.debug("Cannot look for a leftover slot at {}: {}", server, e.getMessage());
            }
        }
    }

    private void drop(Database server, Connection connection) {
        try {
            slot.drop(connection);
            LOG.info("Dropped slot {} at {}, which is a standby now", slot.name(), server);
        } catch (SQLException e) {
            LOG.warn(
                    "Slot {} was left at {}, and may stop VACUUM on the primary. Drop it there. The follower cannot: {}",
                    slot.name(),
                    server,
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        closing.countDown();
    }
}
