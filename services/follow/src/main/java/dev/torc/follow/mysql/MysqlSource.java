package dev.torc.follow.mysql;

import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.apply.LogName;
import dev.torc.follow.apply.MissingSetup;
import dev.torc.follow.rules.Rule;
import dev.torc.store.marks.Marks;
import dev.torc.terminal.Problem;
import dev.torc.terminal.VisibleText;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A database in MySQL or MariaDB as a source: its checks, the lock that one follower holds, and each reading. */
public final class MysqlSource implements ChangeSource {
    private static final Logger LOG = LoggerFactory.getLogger(MysqlSource.class);

    /** After so long without a query, the server ends a follower's session and frees its lock. */
    private static final int SILENCE_SECONDS = 20;

    /**
     * @param replicas those from which applications load values
     * @param name the follower's
     */
    public record Options(MysqlDatabase database, List<MysqlDatabase> replicas, String name) {}

    /** The server's settings and tables at one moment, and what is wrong with them. */
    record Setup(ServerCheck server, Catalog catalog, LogName log, MissingSetup needs) {
        boolean isWhole() {
            return needs.isEmpty();
        }

        void report(FollowStatus status) {
            if (!isWhole()) {
                status.stoppedBy("the database does not meet the rules' requirements:\n" + needs);
            }
        }
    }

    private final Options options;
    private final List<Rule> rules;
    private final FollowStatus status;
    private @Nullable Session idle;

    /** Where the last readings began that the server has refused, and how many there were in a row. */
    private String refusedStart = "";

    private int refusals;
    private boolean wasReset;

    public MysqlSource(Options options, List<Rule> rules, FollowStatus status) {
        this.options = options;
        this.rules = rules;
        this.status = status;
    }

    /** @throws IOException if a follower of this name reads the database */
    public static void requireStopped(MysqlDatabase database, String name) throws IOException {
        try (Session session = database.connectToPrimary()) {
            if (!isFree(session, name)) {
                throw new IOException(
                        "the follower " + name + " still reads " + database + " (expected: all are stopped)");
            }
        }
    }

    private static String lockOf(String follower) {
        return Session.literal("torc_" + follower);
    }

    private static boolean isFree(Session session, String follower) throws IOException {
        return session.row("SELECT IS_FREE_LOCK(" + lockOf(follower) + ")").is(0);
    }

    private Session session() throws IOException {
        if (idle == null) {
            idle = options.database.connectToPrimary();
        }
        return idle;
    }

    /** A problem with some of the tables is no reason to refuse the others. The first reading reports it. */
    @Override
    public void check() throws IOException {
        ServerCheck server = new ServerCheck(session());
        Catalog catalog = new Catalog(session(), server, options.database.name(), rules);
        MissingSetup needs = server.ofLog();
        needs.addAll(server.ofRows(catalog.needsWholeRows()));
        if (!needs.isEmpty() || catalog.troubled().containsAll(rules)) {
            needs.addAll(server.ofRows(!catalog.troubled().isEmpty())); // a hidden table's primary key is not known
            needs.addAll(catalog.needs());
            throw new IOException(options.database + " is not ready to be followed:\n" + needs);
        }
        if (!catalog.caseTraps().isEmpty()) {
            LOG.warn(
                    "The collation of {} ignores case. Keys and tags are invalidated as the row spells them,"
                            + " and in lowercase. If the application builds them from user input, lowercase it there"
                            + " and use {column|lower}",
                    VisibleText.of(String.join(", ", catalog.caseTraps())));
        }
    }

    /** A table whose problem has ended is invalidated, since that changes the log's name. */
    Setup setup(Session primary) throws IOException {
        ServerCheck server = new ServerCheck(primary);
        MissingSetup needs = server.ofLog();
        if (!needs.isEmpty()) {
            throw new IOException("the log cannot be read:\n" + needs);
        }
        Catalog catalog = new Catalog(primary, server, options.database.name(), rules);
        needs.addAll(server.ofRows(catalog.needsWholeRows()));
        needs.addAll(catalog.needs());
        String origin = primary.dialect() + "/" + server.logsCascades() + "/" + options.database.name();
        if (server.identity().isGaleraNode()) {
            origin += "/" + server.identity().name(); // each node may give the same GTID to another transaction
        }
        LogName log = LogName.of(
                origin, rules, rule -> catalog.troubled().contains(rule) ? "troubled" : server.unloggedWrites());
        return new Setup(server, catalog, log, needs);
    }

    @Override
    public boolean isFree() throws IOException {
        Session session = session();
        try {
            ServerCheck.requirePrimary(session);
            return isFree(session, options.name);
        } catch (IOException e) {
            close();
            throw failure(e);
        }
    }

    @Override
    public Reading open(Marks heard) throws IOException {
        Session primary = session();
        idle = null;
        try {
            primary.run("SET wait_timeout = " + SILENCE_SECONDS);
            if (!primary.row("SELECT GET_LOCK(" + lockOf(options.name) + ", 0)").is(0)) {
                throw new ChangedException("another follower was faster");
            }
            return new MysqlReading(this, primary, heard, status);
        } catch (IOException e) {
            primary.close();
            throw e instanceof ChangedException ? e : failure(e);
        }
    }

    MysqlDatabase database() {
        return options.database;
    }

    List<MysqlDatabase> replicas() {
        return options.replicas;
    }

    /** Notes that the server would not send its log, or not all of it, from a place on. */
    void wasRefusedFrom(Gtids start) {
        refusals = start.toString().equals(refusedStart) ? refusals + 1 : 1;
        refusedStart = start.toString();
    }

    void logWasReset() {
        wasReset = true;
    }

    /** Whether the log lacks what follows a place. A gap is costly, so the server must have said so twice. */
    boolean cannotGoOnFrom(Gtids start) {
        return wasReset || (refusals > 1 && start.toString().equals(refusedStart));
    }

    void gapIsBridged() {
        wasReset = false;
        refusals = 0;
    }

    IOException failure(IOException e) {
        return new IOException(options.database + ": " + Problem.of(e), e);
    }

    @Override
    public void close() {
        if (idle != null) {
            idle.close();
            idle = null;
        }
    }
}
