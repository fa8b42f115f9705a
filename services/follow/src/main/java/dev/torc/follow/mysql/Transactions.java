package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.shyiko.mysql.binlog.event.MySqlGtid;
import com.github.shyiko.mysql.binlog.event.deserialization.GtidTaggedEventDataDeserializer;
import com.github.shyiko.mysql.binlog.io.ByteArrayInputStream;
import dev.torc.follow.apply.Changes;
import java.io.IOException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the log's transactions, event by event, and collects what they invalidate. */
final class Transactions {
    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);
    private static final long REMINDER_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int QUERY = 2;
    private static final int COMMIT = 16;
    private static final int TABLE_MAP = 19;
    private static final int HEARTBEAT = 27;
    private static final int MYSQL_GTID = 33;
    private static final int ANONYMOUS_GTID = 34;
    private static final int XA_PREPARE = 38;
    private static final int HEARTBEAT_V2 = 41;
    private static final int TAGGED_GTID = 42;
    private static final int MARIADB_GTID = 162;
    private static final int COMPRESSED_QUERY = 165;

    /** Events about the log's files, and those that only accompany a statement. */
    private static final Set<Integer> WITHOUT_CHANGES =
            Set.of(3, 4, 5, 9, 11, 13, 14, 15, 17, 28, 29, 35, 36, 37, 160, 161, 163, 164);

    private static final int IGNORABLE = 0x80;
    private static final int MARIADB_STANDALONE = 1;
    private static final int MARIADB_PREPARES_XA = 64;

    /** What was read since the last {@link #take}. */
    static final class Piece {
        final Changes changes = new Changes();

        /** The transactions that the changes are of. The last one may be only partly read. */
        final Gtids commits = new Gtids();

        final Set<String> xaCommits = new HashSet<>();
        int rows;

        /** Whether the last event may have changed the definition of a watched table. */
        boolean outdatesCatalog;
    }

    private final Events events;
    private final Gtids read;
    private final RowEvents rows = new RowEvents();
    private final PreparedTransactions prepared = new PreparedTransactions();
    private Piece piece = new Piece();
    private LogPlace place = LogPlace.NONE;
    private Gtids.@Nullable Run current;

    /** Whether the transaction goes on after a statement. */
    private boolean isOpen;

    /** The changes of an XA transaction that is being read, and its id. */
    private @Nullable Changes ofXa;

    private String xaId = "";
    private boolean isAtEnd;
    private long warnedNs = System.nanoTime() - REMINDER_NS;

    Transactions(Events events, Gtids start) {
        this.events = events;
        this.read = start.copy();
    }

    /** Returns the transactions that were read to their end. */
    Gtids read() {
        return read;
    }

    /** Returns where the next reading should begin. */
    Gtids start() {
        return prepared.start(read).copy();
    }

    /** Returns a place within the last transaction. */
    LogPlace place() {
        return place;
    }

    /** Whether the server's last word was that it has nothing more to send. */
    boolean isAtEnd() {
        return isAtEnd;
    }

    Piece piece() {
        return piece;
    }

    Piece take() {
        Piece taken = piece;
        piece = new Piece();
        if (current != null) {
            piece.commits.add(current);
        }
        return taken;
    }

    /** Reads one event. */
    void next(Catalog catalog) throws IOException {
        Events.Event event = events.next();
        Bytes body = event.body();
        isAtEnd = event.type() == HEARTBEAT || event.type() == HEARTBEAT_V2;
        switch (event.type()) {
            case MYSQL_GTID -> {
                body.skip(1);
                String origin = new UUID(body.bigEndian(8), body.bigEndian(8)).toString();
                long number = body.number(8);
                begin(new Gtids.Run(origin, number, number));
            }
            case TAGGED_GTID -> begin(tagged(body));
            case ANONYMOUS_GTID -> begin(null);
            case MARIADB_GTID -> beginInMariadb(event);
            case TABLE_MAP -> rows.map(body, catalog);
            case QUERY, COMPRESSED_QUERY -> statement(event, catalog);
            case COMMIT -> end();
            case XA_PREPARE -> prepare(body.octet() != 0);
            default -> {
                if (RowEvents.hasRows(event.type())) {
                    piece.rows += rows.read(event, catalog, changes());
                    if (ofXa != null && ofXa.weight() > PreparedTransactions.WEIGHT_MAX) {
                        ofXa.coarsen();
                    }
                } else if (!isAtEnd && !WITHOUT_CHANGES.contains(event.type()) && (event.flags() & IGNORABLE) == 0) {
                    invalidateAll(catalog, "an event of type " + event.type() + ", such as LOAD DATA or an incident");
                }
            }
        }
    }

    private Changes changes() {
        return Objects.requireNonNullElse(ofXa, piece.changes);
    }

    private static Gtids.Run tagged(Bytes body) throws IOException {
        MySqlGtid gtid = new GtidTaggedEventDataDeserializer()
                .deserialize(new ByteArrayInputStream(body.rest()))
                .getMySqlGtid();
        String tag = Objects.requireNonNullElse(gtid.getTag(), "");
        return new Gtids.Run(
                gtid.getServerId() + (tag.isEmpty() ? "" : ":" + tag),
                gtid.getTransactionId(),
                gtid.getTransactionId());
    }

    private void beginInMariadb(Events.Event event) throws IOException {
        long number = event.body().number(8);
        begin(new Gtids.Run(event.body().number(4) + "-" + event.serverId(), 1, number));
        int flags = event.body().octet();
        isOpen = (flags & MARIADB_STANDALONE) == 0;
        ofXa = (flags & MARIADB_PREPARES_XA) == 0 ? null : new Changes();
        place = (place.file() == events.file().file() ? place : events.file()).advancedTo(event.end());
    }

    private void begin(Gtids.@Nullable Run gtid) {
        end();
        current = gtid;
        if (gtid != null) {
            piece.commits.add(gtid);
        }
        rows.beginTransaction();
    }

    private void end() {
        if (ofXa != null) {
            piece.changes.addAll(ofXa);
        }
        if (current != null) {
            read.add(current);
        }
        current = null;
        ofXa = null;
        isOpen = false;
    }

    private void prepare(boolean commitsToo) {
        if (!commitsToo && ofXa != null) {
            prepared.add(xaId, ofXa, read);
            ofXa = null;
        }
        end();
    }

    private void statement(Events.Event event, Catalog catalog) throws IOException {
        Bytes body = event.body();
        body.skip(8); // thread and duration
        int schemaLength = body.octet();
        body.skip(2); // error code
        body.skip(body.number(2)); // the session's settings
        String schema = new String(body.take(schemaLength), UTF_8);
        body.skip(1);
        byte[] sql = !event.isWhole() ? null : event.type() == QUERY ? body.rest() : Events.inflated(body);
        if (sql == null) {
            invalidateAll(catalog, "a statement of more than 16 MB");
            piece.outdatesCatalog = true;
        } else {
            statement(new LoggedStatement(schema, sql), catalog);
        }
        if (!isOpen) {
            end();
        }
    }

    private void statement(LoggedStatement statement, Catalog catalog) {
        String text = statement.text();
        if (text.equals("BEGIN")) {
            isOpen = true;
        } else if (text.equals("COMMIT") || text.equals("ROLLBACK")) {
            isOpen = false;
        } else if (text.startsWith("XA ")) {
            xa(text.toLowerCase(Locale.ROOT).split(" ", -1), catalog);
        } else {
            isOpen |= text.endsWith(" START TRANSACTION"); // MySQL's CREATE TABLE … SELECT, whose rows follow
            if (statement.hidesRows()) {
                invalidateAll(
                        catalog, "a statement instead of its rows (expected: binlog_format = ROW in all sessions)");
            } else {
                changes().addTables(statement.outdated(catalog));
            }
            piece.outdatesCatalog |= catalog.tables().stream().anyMatch(statement::concerns);
        }
    }

    /** The server writes these statements itself, with the id in hexadecimal. */
    private void xa(String[] words, Catalog catalog) {
        xaId = words.length > 2 ? words[2] : "";
        switch (words[1]) {
            case "start" -> {
                isOpen = true;
                ofXa = new Changes();
            }
            case "commit" -> {
                isOpen = false;
                piece.xaCommits.add(xaId);
                Changes changes = prepared.remove(xaId);
                if (changes == null) {
                    invalidateAll(
                            catalog, "the commit of an XA transaction that was prepared before the reading began");
                } else {
                    piece.changes.addAll(changes);
                }
            }
            case "rollback" -> {
                isOpen = false;
                Changes changes = prepared.remove(xaId);
                if (changes != null) {
                    piece.changes.addAll(changes); // a table without transactions keeps them
                }
            }
            default -> {}
        }
    }

    private void invalidateAll(Catalog catalog, String why) {
        changes().addTables(catalog.rules());
        if (System.nanoTime() - warnedNs >= REMINDER_NS) {
            LOG.warn("All tables are invalidated, since the log has {}", why);
            warnedNs = System.nanoTime();
        }
    }
}
