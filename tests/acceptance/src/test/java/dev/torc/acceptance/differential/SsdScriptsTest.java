package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.FreePort;
import dev.torc.peers.Nightly;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scripts and generated commands about strings, on a server whose strings leave for the SSD all the time, most of them
 * before the next command. Nothing is evicted: the replies are Redis's.
 */
@Nightly
class SsdScriptsTest {
    private static final String WANTED = System.getProperty("torc.differential.scripts", ".*");

    /** Files that wait for expired keys to be freed are missing: a server that must not evict frees none. */
    private static final List<String> FILES = List.of(
            "strings",
            "counters",
            "newer-strings",
            "lcs",
            "keys",
            "bitmaps",
            "dump",
            "sort",
            "transactions",
            "object",
            "hyperloglog",
            "scripts",
            "functions",
            "collections",
            "hashes",
            "lists",
            "sets",
            "sorted-sets",
            "geo");

    /** What the test's server does otherwise, because it has a tiny memory, no replication, and must not evict. */
    private static final Pattern OTHERWISE =
            Pattern.compile("maxmemory|REPLICA|PFCOUNT|REFCOUNT|SLOWLOG", Pattern.CASE_INSENSITIVE);

    private static final Pattern SLEEP = Pattern.compile("sleep \\d", Pattern.CASE_INSENSITIVE);

    private static final int SEQUENCES = Integer.getInteger("torc.differential.sequences", 150);
    private static final long SEED = Long.getLong("torc.differential.seed", Long.getLong("torc.seed", 1));
    private static final int READS_WANTED = 1_000;
    private static final int MORE_PLAYS_MAX = 20;

    @TempDir
    private Path directory;

    /** A server in this process, so that the test can forbid it to evict. */
    private final class Tiny implements ServerUnderTest {
        private final TorcServer server;
        private final Thread mover = new Thread(this::move);
        private volatile boolean open = true;

        Tiny() throws IOException {
            Settings settings = new Settings(directory.toString());
            String lines = """
                    bind 127.0.0.1
                    port %d
                    event-loops 2
                    save ""
                    enable-debug-command yes
                    maxmemory 1
                    maxmemory-policy allkeys-lru
                    ssd-dir %s
                    ssd-size 64mb
                    ssd-min-value 1
                    compression no
                    """.formatted(FreePort.find(), directory);
            settings.load(lines, pattern -> "", name -> true);
            server = new TorcServer(settings, CommandGroups.all(), TorcServer.Surroundings.none());
            server.start();
            keyspace().hold(Keyspace.Hold.REPLICA, true);
            mover.start();
        }

        /** Moves strings to the SSD, as eviction does. Its own time lets it look again at once. */
        private void move() {
            long nowMs = System.currentTimeMillis();
            while (open) {
                keyspace().memory().evictSome(100, nowMs, ThreadLocalRandom.current()::nextLong);
                nowMs += 100;
                LockSupport.parkNanos(20_000);
            }
        }

        Keyspace keyspace() {
            return server.state().keyspace();
        }

        long reads() {
            return Objects.requireNonNull(keyspace().ssd()).log().stats().reads();
        }

        @Override
        public String name() {
            return "torc with an SSD";
        }

        @Override
        public String host() {
            return "127.0.0.1";
        }

        @Override
        public int port() {
            return server.port();
        }

        @Override
        public void close() {
            open = false;
            try {
                mover.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            server.close();
        }
    }

    @Test
    void stringsOnTheSsdGetRedissReplies() throws IOException {
        Tiny server = new Tiny();
        try (Duel duel = new Duel(Oracle.REDIS.start(), server, Differences.documented())) {
            List<String> failures = new ArrayList<>();
            for (String file :
                    FILES.stream().filter(name -> name.matches(WANTED)).toList()) {
                for (Script script : ScriptReader.read(file + ".script")) {
                    if (script.oracle() == Oracle.REDIS
                            && !OTHERWISE.matcher(script.steps().toString()).find()) {
                        Script.Session session = script.sessions().getFirst();
                        boolean sleeps =
                                SLEEP.matcher(script.steps().toString()).find();
                        for (Mismatch mismatch : duel.run(script.steps(), session)) {
                            // The server must not free keys, so its DBSIZE counts those that expire during a sleep.
                            if (!(sleeps
                                    && mismatch.step().toUpperCase(Locale.ROOT).contains("DBSIZE"))) {
                                failures.add(script.source() + ": " + mismatch);
                            }
                        }
                    }
                }
            }
            failures.addAll(new RandomSequences(duel).failures(SEED, SEQUENCES));
            // The scheduler decides how often the mover runs between two commands, so the play goes on as needed.
            for (int more = 1; more <= MORE_PLAYS_MAX && server.reads() < READS_WANTED; more++) {
                failures.addAll(new RandomSequences(duel).failures(SEED + more * 1_000_000L, SEQUENCES));
            }
            failures.removeIf(failure -> OTHERWISE.matcher(failure).find());
            assertThat(server.reads()).isGreaterThanOrEqualTo(READS_WANTED);
            if (!failures.isEmpty()) {
                fail(String.join("\n", failures));
            }
        }
    }
}
