package dev.torc.follow.postgres;

import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.apply.LogName;
import dev.torc.follow.rules.Rule;
import dev.torc.store.marks.Marks;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A PostgreSQL database as a source: its checks, its slot, and the beginning of each reading. */
public final class PostgresSource implements ChangeSource {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresSource.class);

    /** PostgreSQL's codes for a slot that it has given up, a removed part of the log, and a missing publication. */
    private static final Set<String> SLOT_IS_USELESS = Set.of("55000", "58P01", "42704");

    /**
     * @param standbys those from which applications load values
     * @param replay how far a shard may go back without a gap
     */
    public record Options(
            Database database, List<Database> standbys, String slot, String publication, Duration replay) {}

    private final Options options;
    private final List<Rule> rules;
    private final FollowStatus status;
    private final ReplicationSlot slot;
    private final TableCheck tables;
    private final SlotConfirmations confirmations;
    private @Nullable Connection control;
    /** How the publication had each relation at the last reading. */
    private Map<Long, String> knownEntries = Map.of();

    private boolean isSlotUseless;
    private volatile boolean isBacklogHigh;

    public PostgresSource(Options options, List<Rule> rules, FollowStatus status) {
        this.options = options;
        this.rules = rules;
        this.status = status;
        this.slot = new ReplicationSlot(options.slot);
        this.tables = new TableCheck(options.publication);
        this.confirmations = new SlotConfirmations(options.replay);
    }

    /** Returns the name of a follower's slot, and of its publication unless it is given another. */
    public static String slotOf(String follower) {
        return "torc_" + follower.replace('-', '_');
    }

    /** Removes a follower's slot, and returns whether there was one. */
    public static boolean dropSlot(Database database, String name) throws IOException {
        try (Connection connection = database.connect()) {
            ReplicationSlot slot = new ReplicationSlot(name);
            ReplicationSlot.State state = slot.state(connection);
            if (state != null && state.isInUse()) {
                throw new IOException("a follower still reads slot " + name + " (expected: all are stopped)");
            }
            if (state != null) {
                slot.drop(connection);
            }
            return state != null;
        } catch (SQLException e) {
            throw database.failure(e);
        }
    }

    private Connection control() throws SQLException {
        if (control == null) {
            control = options.database.connect();
        }
        return control;
    }

    @Override
    public void check() throws IOException {
        try {
            MissingSetup needs = ServerCheck.of(control());
            Catalog catalog = Catalog.read(control(), options.publication, rules);
            needs.addAll(tables.ofPublication(catalog));
            needs.addAll(tables.ofTables(control(), catalog, rules));
            require(needs);
            slot.state(control());
            try (Visibility visibility = visibility(() -> {})) {
                visibility.awaitStandbys(0);
            }
            options.database.connectForLog().close();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    Visibility visibility(Visibility.Meanwhile meanwhile) throws IOException, SQLException {
        return new Visibility(control(), options.standbys, status, meanwhile);
    }

    private void require(MissingSetup needs) throws IOException {
        if (!needs.isEmpty()) {
            throw new IOException(options.database + " is not ready to be followed:\n" + needs);
        }
    }

    @Override
    public boolean isFree() throws IOException {
        try {
            ReplicationSlot.State state = watch(control());
            boolean isFree = state == null || !state.isInUse();
            isSlotUseless &= isFree; // another follower has made it anew
            return isFree;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Notes the slot's backlog, and warns once when it passes half of its limit. */
    private ReplicationSlot.@Nullable State watch(Connection connection) throws SQLException {
        ReplicationSlot.State state = slot.state(connection);
        if (state != null) {
            status.backlog(state.backlogBytes(), state.limitBytes());
            boolean isHigh = state.limitBytes() > 0 && state.backlogBytes() > state.limitBytes() / 2;
            if (isHigh && !isBacklogHigh) {
                LOG.warn(
                        "Slot {} keeps {} of log. At {} PostgreSQL gives it up, and all tables are invalidated",
                        slot.name(),
                        Quantity.written(state.backlogBytes()),
                        Quantity.written(state.limitBytes()));
            }
            isBacklogHigh = isHigh;
        }
        return state;
    }

    @Override
    public Reading open(Marks heard) throws IOException {
        Connection forLog = null;
        PostgresReading reading = null;
        try {
            MissingSetup needs = ServerCheck.of(control());
            Catalog catalog = Catalog.read(control(), options.publication, rules);
            needs.addAll(tables.ofPublication(catalog));
            MissingSetup ofTables = tables.ofTables(control(), catalog, rules);
            if (!needs.isEmpty()) {
                needs.addAll(ofTables); // the publication's SQL is safe only together with the tables'
            }
            require(needs);
            if (!ofTables.isEmpty()) {
                status.stoppedBy("a table has changed:\n" + ofTables);
            }
            prepareSlot();
            forLog = options.database.connectForLog();
            LogName log = LogName.of(
                    origin(forLog) + catalog.publication(),
                    rules,
                    rule -> catalog.of(rule).toString());
            long end = endOfLog();
            long wanted = log.hasOriginOf(heard.log()) && heard.of(0).offset() <= end
                    ? heard.of(0).offset()
                    : 0;
            reading = new PostgresReading(this, forLog, log, catalog, rules);
            reading.stream(options.slot, options.publication, wanted);
            ReplicationSlot.State state = watch(control()); // nobody else can confirm a position now
            reading.begin(wanted, state == null ? end : state.confirmed());
            reading.beat(options.database, connection -> {
                requireUnchanged(catalog, connection);
                return ofTables.isEmpty();
            });
            awaitUnloggedChanges(reading, catalog, heard);
            return reading;
        } catch (SQLException | IOException e) {
            if (reading != null) {
                reading.close();
            }
            Database.close(forLog);
            IOException failure = e instanceof SQLException sql ? failure(sql) : (IOException) e;
            throw reading == null ? failure : reading.reason(failure);
        }
    }

    private long endOfLog() throws SQLException {
        return Long.parseLong(String.valueOf(Database.ask(control(), "SELECT pg_current_wal_flush_lsn() - '0/0'")));
    }

    /**
     * Waits until readers see all changes that the stream will lack, since their tables are invalidated next. A row
     * that was written before its table joined the publication is never sent, even if its commit comes later.
     */
    private void awaitUnloggedChanges(PostgresReading reading, Catalog catalog, Marks heard)
            throws SQLException, IOException {
        Map<Long, String> entries = new HashMap<>();
        List<Long> joined = new ArrayList<>();
        for (Rule rule : rules) {
            for (Catalog.Relation relation : catalog.of(rule)) {
                String entry = catalog.publication() + "/" + relation.entry();
                entries.put(relation.oid(), entry);
                if (!entry.equals(knownEntries.get(relation.oid()))
                        && !reading.log().agreesOn(rule, heard.log())) {
                    joined.add(relation.oid());
                }
            }
        }
        if (reading.hasGap() || !reading.log().text().equals(heard.log())) {
            reading.visibility().awaitWriters(joined);
            reading.visibility().awaitStandbys(endOfLog());
        }
        knownEntries = entries;
    }

    private void prepareSlot() throws SQLException, IOException {
        ReplicationSlot.State state = slot.state(control());
        if (state != null && (state.isLost() || isSlotUseless)) {
            LOG.warn("Slot {} is lost: PostgreSQL cannot send its changes any more", slot.name());
            slot.drop(control());
            state = null;
        }
        isSlotUseless = false;
        if (state == null) {
            slot.create(
                    options.database,
                    () -> status.stoppedBy(
                            "the new slot waits for a long or a prepared transaction: see pg_stat_activity"));
        }
    }

    /** A failover or a recovery of the database begins a new timeline, and may have lost commits. */
    private static String origin(Connection forLog) throws SQLException {
        try (Statement statement = forLog.createStatement();
                ResultSet row = statement.executeQuery("IDENTIFY_SYSTEM")) {
            row.next();
            return row.getString("systemid") + "/" + row.getString("timeline");
        }
    }

    /** Runs on the heartbeat's thread. */
    private void requireUnchanged(Catalog catalog, Connection connection) throws SQLException, IOException {
        ReplicationSlot.State state = watch(connection);
        if (state == null || !state.isInUse()) {
            throw new IOException(options.database + " has ended the stream of changes");
        }
        if (ServerCheck.waitsForFollower(connection)) {
            throw new ChangedException("synchronous_standby_names has changed");
        }
        if (!catalog.equals(Catalog.read(connection, options.publication, rules))) {
            throw new ChangedException("a table or the publication has changed");
        }
    }

    SlotConfirmations confirmations() {
        return confirmations;
    }

    /** Notes an error of the stream. After some errors the slot must be made anew. */
    IOException streamFailure(SQLException e) {
        if (e.getSQLState() != null && SLOT_IS_USELESS.contains(e.getSQLState())) {
            giveSlotUp();
        }
        return failure(e);
    }

    /** Has the next reading begin with a new slot. */
    void giveSlotUp() {
        isSlotUseless = true;
    }

    /** Gives the connection up, since it may be broken. */
    IOException failure(SQLException e) {
        close();
        return options.database.failure(e);
    }

    @Override
    public void close() {
        Database.close(control);
        control = null;
    }
}
