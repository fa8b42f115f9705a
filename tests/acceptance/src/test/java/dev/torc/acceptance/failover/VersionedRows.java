package dev.torc.acceptance.failover;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A table whose rows count their versions, with a writer at the database and readers at the cache. Each row has a key,
 * and a page that only its tag invalidates. A reader notes each value that is older than its node's watermark allows.
 */
final class VersionedRows implements AutoCloseable {
    static final int ROWS = 300;
    static final String RULES = "items: {keys: 'item:{id}', tags: 'shows:{id}'}";

    /** Makes the table in PostgreSQL. */
    static final String[] TABLE = {
        "CREATE TABLE items (id int PRIMARY KEY, version int)",
        "INSERT INTO items SELECT generate_series(0, " + (ROWS - 1) + "), 0",
        "CREATE PUBLICATION torc_postgres FOR TABLE items"
    };

    private static final int READERS = 2;
    private static final int ANSWER_MS = 30_000;
    private static final int WORK = 50;
    private static final int LEAP = 1_000_000;
    private static final long WRITE_PAUSE_NS = 20_000_000;
    private static final long READ_PAUSE_NS = 2_000_000;

    /** @param endMs when the commit had returned */
    private record Commit(int version, long endMs) {}

    private final VersionedTable table;
    private final List<String> marks;
    private final List<Integer> ports;
    private final Map<Integer, Queue<Commit>> commits = new ConcurrentHashMap<>();
    private final Queue<String> oldReads = new ConcurrentLinkedQueue<>();
    private final AtomicLong writes = new AtomicLong();

    /** Hits on a row of which the watermark had passed a commit. Only these can show a fault. */
    private final AtomicLong tellingHits = new AtomicLong();

    private final List<Thread> threads = new ArrayList<>();

    /** For each key, the index of the node that has answered last. Like real clients, readers ask that one first. */
    private final Map<String, Integer> lastOwners = new ConcurrentHashMap<>();

    private int leaps;
    private volatile boolean isOpen = true;

    VersionedRows(VersionedTable table, List<Integer> ports, long seed) {
        this.table = table;
        this.marks = List.of("REGION", "MARKS", "database:" + table.name());
        this.ports = ports;
        for (int i = 0; i <= READERS; i++) {
            Random random = new Random(seed + i);
            boolean isWriter = i == READERS;
            threads.add(Thread.ofPlatform().daemon().start(() -> work(random, isWriter)));
        }
    }

    private void work(Random random, boolean isWriter) {
        try (Client client = new Client()) {
            while (isOpen) {
                if (isWriter) {
                    client.write(random.nextInt(ROWS));
                } else {
                    client.read(random.nextInt(ROWS), random.nextBoolean());
                }
                LockSupport.parkNanos(isWriter ? WRITE_PAUSE_NS : READ_PAUSE_NS);
            }
        }
    }

    /** Waits until writer and readers have done some more. */
    void awaitWork() {
        long writesWanted = writes.get() + WORK;
        long hitsWanted = tellingHits.get() + WORK;
        TestCluster.await("commits and hits")
                .until(() -> writes.get() > writesWanted && tellingHits.get() > hitsWanted);
    }

    /** Reads each key and each page once, at a node whose watermark has passed this moment. */
    void checkAllOnceVouchedFor() {
        long nowMs = System.currentTimeMillis();
        try (Client client = new Client()) {
            int[] done = {0};
            TestCluster.await("the watermark rises").until(() -> {
                while (done[0] < 2 * ROWS && client.read(done[0] / 2, done[0] % 2 == 0) > nowMs) {
                    done[0]++;
                }
                return done[0] == 2 * ROWS;
            });
        }
    }

    /** Raises the version of all rows, of which the log tells nothing, since the table is written anew. */
    void rewriteAll() throws IOException {
        table.rewriteAll(LEAP);
        leaps++;
        long endMs = System.currentTimeMillis();
        for (int id = 0; id < ROWS; id++) {
            commits.computeIfAbsent(id, _ -> new ConcurrentLinkedQueue<>()).add(new Commit(leaps * LEAP, endMs));
        }
    }

    List<String> oldReads() {
        return List.copyOf(oldReads);
    }

    @Override
    public void close() {
        isOpen = false;
        TestCluster.await("the clients end").until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    /** Connections of one thread. After a failure it opens new ones. */
    private final class Client implements AutoCloseable {
        private final Map<Integer, RespConnection> nodes = new HashMap<>();
        private VersionedTable.@Nullable Client connection;

        private VersionedTable.Client database() throws IOException, SQLException {
            if (connection == null) {
                connection = table.connect();
            }
            return connection;
        }

        void write(int id) {
            try {
                int version = database().raise(id);
                commits.computeIfAbsent(id, _ -> new ConcurrentLinkedQueue<>())
                        .add(new Commit(version, System.currentTimeMillis()));
                writes.incrementAndGet();
            } catch (IOException | SQLException e) {
                close();
            }
        }

        /** Returns the watermark of the node that has answered, or 0 if none has. */
        long read(int id, boolean isPage) {
            String key = (isPage ? "page:" : "item:") + id;
            int first = lastOwners.getOrDefault(key, 0);
            for (int i = first; i < first + ports.size(); i++) {
                int port = ports.get(i % ports.size());
                try {
                    if (!nodes.containsKey(port) && !connect(port)) {
                        continue;
                    }
                    long heardMs = read(nodes.get(port), id, key);
                    if (heardMs > 0) {
                        lastOwners.put(key, i % ports.size());
                        return heardMs;
                    }
                } catch (IOException | UncheckedIOException | SQLException e) {
                    close();
                }
            }
            return 0;
        }

        /** A node that is down is no reason to close the other connections. */
        private boolean connect(int port) {
            try {
                nodes.put(port, new RespConnection(TestCluster.HOST, port, ANSWER_MS));
                return true;
            } catch (IOException _) {
                return false;
            }
        }

        /** The marks are read before and after the value, since a slot may arrive with lower ones. */
        private long read(RespConnection node, int id, String key) throws IOException, SQLException {
            List<RespReply> replies = node.callAll(List.of(marks, List.of("FETCH", key, "WAIT", "0"), marks));
            if (replies.stream().anyMatch(reply -> !reply.isAggregate() && !reply.isError())) {
                throw new IOException("the node has ended");
            }
            if (replies.stream().anyMatch(RespReply::isError)) {
                return 0;
            }
            long heardMs = Math.min(heardMs(replies.getFirst()), heardMs(replies.getLast()));
            RespReply value = replies.get(1).items().getFirst();
            RespReply lease = replies.get(1).items().getLast();
            if (value.kind() != RespReply.NULL_BULK) {
                check(id, key, Integer.parseInt(value.text()), heardMs);
            } else if (lease.kind() != RespReply.NULL_BULK) {
                String version = String.valueOf(database().version(id));
                String tag = key.startsWith("page:") ? "shows:" + id : "unrelated";
                node.call("SET", key, version, "LEASE", lease.text(), "TAGS", "1", tag);
            }
            return heardMs;
        }

        private static long heardMs(RespReply marks) {
            return Marks.parse(marks.items().get(2).text()).heardMs();
        }

        private void check(int id, String key, int version, long heardMs) {
            for (Commit commit : commits.getOrDefault(id, new ConcurrentLinkedQueue<>())) {
                if (commit.endMs < heardMs && commit.version > version) {
                    oldReads.add(
                            key + " has version " + version + " at the watermark " + heardMs + ", after " + commit);
                    return;
                } else if (commit.endMs < heardMs && commit.version == version) {
                    tellingHits.incrementAndGet();
                }
            }
        }

        @Override
        public void close() {
            nodes.values().forEach(RespConnection::close);
            nodes.clear();
            try {
                if (connection != null) {
                    connection.close();
                }
            } catch (SQLException _) {
                // The database was killed.
            }
            connection = null;
        }
    }
}
