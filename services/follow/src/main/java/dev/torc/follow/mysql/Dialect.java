package dev.torc.follow.mysql;

import static java.util.stream.Collectors.joining;

import com.github.shyiko.mysql.binlog.GtidSet;
import com.github.shyiko.mysql.binlog.network.protocol.command.DumpBinaryLogCommand;
import com.github.shyiko.mysql.binlog.network.protocol.command.DumpBinaryLogGtidCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What MySQL and MariaDB do differently: their GTIDs, and how they tell what readers see. */
enum Dialect {
    /** MySQL adds a transaction to {@code gtid_executed} when readers see it. */
    MYSQL("gtid_executed", "gtid_executed", "gtid_executed") {
        @Override
        Gtids parse(String text) {
            Gtids gtids = new Gtids();
            for (String ofServer : text.replaceAll("\\s", "").split(",", -1)) {
                String[] parts = ofServer.split(":", -1);
                String origin = parts[0];
                for (String part : Arrays.asList(parts).subList(1, parts.length)) {
                    if (Character.isDigit(part.charAt(0))) {
                        String[] ends = part.split("-", -1);
                        gtids.add(
                                new Gtids.Run(origin, Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
                    } else {
                        origin = parts[0] + ":" + part;
                    }
                }
            }
            return gtids;
        }

        @Override
        Gtids start(Gtids read) {
            return read;
        }

        @Override
        boolean hasReached(Gtids position, Gtids wanted) {
            return position.containsAll(wanted);
        }

        @Override
        void askForLog(Session session, long readerId, Gtids start) throws IOException {
            Map<String, List<GtidSet.Interval>> byOrigin = new TreeMap<>();
            for (Gtids.Run run : start.runs()) {
                byOrigin.computeIfAbsent(run.origin(), _ -> new ArrayList<>())
                        .add(new GtidSet.Interval(run.first(), run.last()));
            }
            GtidSet set = new GtidSet("");
            byOrigin.forEach((origin, intervals) -> {
                String[] parts = origin.split(":", -1);
                set.putUUIDSet(new GtidSet.UUIDSet(parts[0], parts.length > 1 ? parts[1] : null, intervals));
            });
            session.send(new DumpBinaryLogGtidCommand(readerId, "", FIRST_EVENT, set));
        }

        @Override
        boolean shows(Session primary, Gtids commits, LogPlace last) throws IOException {
            return logged(primary).containsAll(commits);
        }

        @Override
        String logStatus() {
            return "SHOW BINARY LOG STATUS";
        }
    },

    /** MariaDB's GTIDs tell what is logged. Its place for consistent snapshots tells what readers see. */
    MARIADB("gtid_binlog_pos", "gtid_binlog_state", "gtid_slave_pos") {
        @Override
        Gtids parse(String text) {
            Gtids gtids = new Gtids();
            for (String gtid : text.replaceAll("\\s", "").split(",", -1)) {
                int cut = gtid.lastIndexOf('-');
                if (cut > 0) {
                    gtids.add(new Gtids.Run(gtid.substring(0, cut), 1, Long.parseLong(gtid.substring(cut + 1))));
                }
            }
            return gtids;
        }

        // A domain's transactions have one order, whichever server wrote them.
        private Map<String, Gtids.Run> newestByDomain(Gtids gtids) {
            Map<String, Gtids.Run> newest = new TreeMap<>();
            for (Gtids.Run run : gtids.runs()) {
                String domain = run.origin().substring(0, run.origin().indexOf('-'));
                newest.merge(domain, run, (one, other) -> one.last() >= other.last() ? one : other);
            }
            return newest;
        }

        @Override
        Gtids start(Gtids read) {
            return Gtids.of(newestByDomain(read).values());
        }

        @Override
        boolean hasReached(Gtids position, Gtids wanted) {
            Map<String, Gtids.Run> reached = newestByDomain(position);
            return newestByDomain(wanted).entrySet().stream().allMatch(domain -> {
                Gtids.Run run = reached.get(domain.getKey());
                return run != null && run.last() >= domain.getValue().last();
            });
        }

        @Override
        void askForLog(Session session, long readerId, Gtids start) throws IOException {
            String state = start.runs().stream()
                    .map(run -> run.origin() + "-" + run.last())
                    .collect(joining(","));
            session.run("SET @mariadb_slave_capability = 4, @slave_connect_state = " + Session.literal(state));
            session.send(new DumpBinaryLogCommand(readerId, "", FIRST_EVENT));
        }

        @Override
        boolean shows(Session primary, Gtids commits, LogPlace last) throws IOException {
            Map<String, String> status = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            primary.rows("SHOW STATUS LIKE 'binlog_snapshot_%'").forEach(row -> status.put(row.text(0), row.text(1)));
            LogPlace shown = LogPlace.of(
                    status.getOrDefault("binlog_snapshot_file", ""),
                    Long.parseLong(status.getOrDefault("binlog_snapshot_position", "0")));
            return !shown.isBefore(last);
        }

        @Override
        String logStatus() {
            return "SHOW MASTER STATUS";
        }
    };

    private static final long FIRST_EVENT = 4;

    private final String logged;
    private final String history;
    private final String replayed;

    Dialect(String logged, String history, String replayed) {
        this.logged = logged;
        this.history = history;
        this.replayed = replayed;
    }

    abstract Gtids parse(String text);

    /** Returns what a server needs to know of the transactions that were read. */
    abstract Gtids start(Gtids read);

    /** Whether a server whose position this is has some transactions. */
    abstract boolean hasReached(Gtids position, Gtids wanted);

    /** Makes a session send all transactions behind a {@link #start}. */
    abstract void askForLog(Session session, long readerId, Gtids start) throws IOException;

    /** Whether a new query sees some commits, the last of which has a place in this server's log. */
    abstract boolean shows(Session primary, Gtids commits, LogPlace last) throws IOException;

    /** Returns the statement that shows the log's end and its filters. */
    abstract String logStatus();

    /** Returns a position behind all commits that have returned. */
    Gtids logged(Session primary) throws IOException {
        return variable(primary, logged);
    }

    /** Returns all that the server's log has ever had. */
    Gtids history(Session primary) throws IOException {
        return variable(primary, history);
    }

    /** Returns the position up to which readers of a replica see commits. */
    Gtids replayed(Session replica) throws IOException {
        return variable(replica, replayed);
    }

    private Gtids variable(Session session, String name) throws IOException {
        String text = session.row("SELECT @@global." + name).text(0);
        try {
            return parse(text);
        } catch (NumberFormatException e) {
            throw new IOException(name + " is " + text + " (expected: numbers below 2^63)", e);
        }
    }
}
