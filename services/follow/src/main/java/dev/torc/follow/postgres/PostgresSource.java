package dev.torc.follow.postgres;

import static dev.torc.follow.postgres.PostgresReading.READ;
import static dev.torc.follow.postgres.PostgresReading.SETTLED;

import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.apply.LogName;
import dev.torc.follow.apply.MissingSetup;
import dev.torc.follow.rules.Rule;
import dev.torc.store.marks.Marks;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A PostgreSQL database as a source: its checks, its slot, and the beginning of each reading. */
public final class PostgresSource implements ChangeSource {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresSource.class);

    /**
     * The errors that come again at each reading of the same place: bad data, a value beyond a limit, damage, a removed
     * part of the log, and a publication that did not exist yet.
     */
    private static final Pattern LASTING_ERROR = Pattern.compile("(22|54|XX)...|58P01|42704");

    /** The backlog of a slot without a limit at which the follower warns. */
    private static final long UNBOUNDED_WARNING_BYTES = 5L << 30;

    /**
     * @param standbys those from which applications load values
     * @param replay how far a shard may go back without a gap
     * @param allowsUnboundedSlot whether to make a slot that may fill the database's disk
     */
    public record Options(
            Database database,
            List<Database> standbys,
            String slot,
            String publication,
            Duration replay,
            boolean allowsUnboundedSlot) {
        public Options(Database database, List<Database> standbys, String slot, String publication, Duration replay) {
            this(database, standbys, slot, publication, replay, false);
        }
    }

    private final Options options;
    private final List<Rule> rules;
    private final FollowStatus status;
    private final ReplicationSlot slot;
    private final TableCheck tables;
    private final TableVersions versions = new TableVersions();
    private final SlotConfirmations confirmations;
    private final LeftoverSlots leftovers;
    private final UnloggedChanges unlogged;
    private @Nullable Connection control;
    /** What the tables lack, if the watermark must stand still for it. */
    private List<String> tableProblems = List.of();

    private String lastStreamError = "";
    private boolean isSlotUseless;
    private volatile boolean isBacklogHigh;

    public PostgresSource(Options options, List<Rule> rules, FollowStatus status) {
        this(options, rules, status, Duration.ofMinutes(1));
    }

    /** @param leftoverPause between two looks for {@link LeftoverSlots} */
    PostgresSource(Options options, List<Rule> rules, FollowStatus status, Duration leftoverPause) {
        this.options = options;
        this.rules = rules;
        this.status = status;
        this.slot = new ReplicationSlot(options.slot);
        this.tables = new TableCheck(options.publication);
        this.confirmations = new SlotConfirmations(options.replay);
        this.leftovers = new LeftoverSlots(options.database, options.standbys, slot, leftoverPause);
        this.unlogged = new UnloggedChanges(rules);
    }

    /** Returns the name of a follower's slot, and of its publication unless it is given another. */
    public static String slotOf(String follower) {
        return "torc_" + follower.replace('-', '_');
    }

    /** Removes a follower's slot at all hosts of an address, and returns whether the primary had one. */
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
            new LeftoverSlots(database, List.of(), slot, Duration.ZERO).dropBefore(Long.MAX_VALUE);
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
            checkSetup(true);
            options.database.connectForLog().close();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /**
     * Throws if nothing can be followed. What only some tables lack is reported, and the others are followed.
     *
     * @param isStart whether a publication without any of the rules' tables is refused too
     */
    private Catalog checkSetup(boolean isStart) throws SQLException, IOException {
        MissingSetup ofServer = ServerCheck.of(control());
        MissingSetup ofLimit = options.allowsUnboundedSlot ? new MissingSetup() : ServerCheck.ofSlotLimit(control());
        Catalog catalog = Catalog.read(control(), options.publication, rules);
        MissingSetup ofTables = tables.of(control(), catalog, rules);
        MissingSetup all = new MissingSetup();
        List.of(ofServer, ofLimit, ofTables).forEach(all::addAll);
        // A slot that is there already fills the disk only if nobody reads it.
        if (!ofServer.isEmpty()
                || (slot.state(control()) == null && !ofLimit.isEmpty())
                || catalog.publication() == null
                || (isStart && !catalog.publishesAny())) {
            throw new IOException(options.database + " is not ready to be followed:\n" + all);
        }
        tableProblems = ofTables.losesChanges() ? List.of("not all tables can be followed:\n" + all) : List.of();
        status.advise(all.isEmpty() || ofTables.losesChanges() ? null : all.toString());
        report(List.of());
        return catalog;
    }

    /** Reports what holds the watermark back: these complaints, and what the tables lack. */
    void report(List<String> complaints) {
        if (!complaints.isEmpty() || !tableProblems.isEmpty()) {
            status.stoppedBy(
                    Stream.concat(complaints.stream(), tableProblems.stream()).collect(Collectors.joining("; ")));
        }
    }

    Visibility visibility() throws SQLException {
        return new Visibility(control(), options.standbys);
    }

    PgOutput.Decoder decoderOf(Connection forLog) throws SQLException {
        return ServerText.prepare(forLog, control(), options.publication);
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
            boolean isBounded = state.limitBytes() >= 0;
            boolean isHigh = state.backlogBytes() > (isBounded ? state.limitBytes() / 2 : UNBOUNDED_WARNING_BYTES);
            if (isHigh && !isBacklogHigh) {
                LOG.warn(
                        "Slot {} keeps {} of log. {}",
                        slot.name(),
                        Quantity.written(state.backlogBytes()),
                        isBounded
                                ? "At " + Quantity.written(state.limitBytes())
                                        + " PostgreSQL drops it, and all tables are invalidated"
                                : "It has no limit, and may fill the database's disk");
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
            Catalog catalog = checkSetup(false);
            boolean wasMissing = prepareSlot();
            forLog = options.database.connectForLog();
            LogName log = versions.name(origin(forLog) + catalog.publication(), rules, catalog);
            if (wasMissing && !heard.equals(Marks.NONE)) {
                explainMissingSlot(log.hasOriginOf(heard.log()));
            }
            long end = endOfLog();
            long read = Math.max(heard.of(SETTLED).offset(), heard.of(READ).offset());
            boolean isSameLog = log.hasOriginOf(heard.log()) && read <= end;
            long settled = isSameLog ? heard.of(SETTLED).offset() : 0;
            reading = new PostgresReading(this, forLog, log, catalog, rules);
            reading.stream(options.slot, options.publication, settled);
            ReplicationSlot.State state = watch(control()); // nobody else can confirm a position now
            if (state == null || !state.isInUse()) {
                throw new IOException(options.database + " closed the change stream");
            }
            reading.begin(settled, isSameLog ? read : 0, state.confirmed());
            boolean isWhole = tableProblems.isEmpty();
            reading.beat(options.database, connection -> {
                requireUnchanged(catalog, state.reader(), connection);
                return isWhole;
            });
            unlogged.expect(reading, catalog, heard, settled < state.confirmed());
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

    /** Makes the slot if there is no usable one. Returns whether there was none at all. */
    private boolean prepareSlot() throws SQLException, IOException {
        ReplicationSlot.State state = slot.state(control());
        boolean isLost = state != null && (state.isLost() || isSlotUseless);
        if (isLost) {
            LOG.warn("Slot {} is lost: PostgreSQL cannot send its changes any more", slot.name());
            slot.drop(control());
        }
        isSlotUseless = false;
        if (state == null || isLost) {
            slot.create(
                    options.database,
                    () -> status.stoppedBy(
                            "the new slot waits for a long or a prepared transaction: see pg_stat_activity"));
        }
        return state == null;
    }

    private void explainMissingSlot(boolean isSameServer) {
        if (isSameServer) {
            LOG.warn(
                    "Slot {} was dropped. Patroni does that unless its configuration has ignore_slots: [{name: {}}]",
                    slot.name(),
                    slot.name());
        } else {
            LOG.warn(
                    "Slot {} may be left at the former primary, where it can stop VACUUM on this one. The follower drops"
                            + " it at the hosts that --database and --standby name. At any other, run:"
                            + " SELECT pg_drop_replication_slot('{}');",
                    slot.name(),
                    slot.name());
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
    private void requireUnchanged(Catalog catalog, int reader, Connection connection) throws SQLException, IOException {
        ReplicationSlot.State state = watch(connection);
        if (state == null || state.reader() != reader) {
            throw new IOException(options.database + " closed the change stream");
        }
        leftovers.primaryIsAt(state.confirmed());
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

    /**
     * Notes an error of the stream. A new slot costs all cached values. So the slot is given up only if PostgreSQL
     * itself, and not the driver, has twice refused to pass the same place.
     */
    IOException streamFailure(SQLException e, long position) {
        if (e instanceof PSQLException refusal
                && refusal.getServerErrorMessage() != null
                && LASTING_ERROR.matcher(String.valueOf(e.getSQLState())).matches()) {
            String error = e.getSQLState() + " at " + position;
            isSlotUseless |= error.equals(lastStreamError);
            lastStreamError = error;
        }
        return failure(e);
    }

    /** Has the next reading begin with a new slot. */
    void giveSlotUp() {
        isSlotUseless = true;
    }

    /** Gives the connection up, since it may be broken. */
    IOException failure(SQLException e) {
        Database.close(control);
        control = null;
        return options.database.failure(e);
    }

    @Override
    public void close() {
        leftovers.close();
        Database.close(control);
    }
}
