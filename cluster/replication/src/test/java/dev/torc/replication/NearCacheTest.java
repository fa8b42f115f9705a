package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client that follows the rules for caching never answers with a value that was replaced before its last CLIENT
 * POSITION. Meanwhile keys are written, deleted, invalidated and expire, connections break, and failovers lose
 * acknowledged writes. {@code -Dtorc.nearcache.failovers=100} plays more failovers.
 */
class NearCacheTest {
    private static final int FAILOVERS = Integer.getInteger("torc.nearcache.failovers", 2);
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int KEYS = 60;
    private static final int CACHES = 2;

    /** Number of acknowledged writes that a failover loses. */
    private static final int LOST = 15;

    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The server reports expired keys only when it frees them, and a busy machine delays that. */
    private static final long EXPIRY_NS = TimeUnit.SECONDS.toNanos(10);

    private final ValueHistory history = new ValueHistory();
    private final Random random = new Random(SEED);
    private final AtomicReference<@Nullable String> wrong = new AtomicReference<>();
    private final AtomicLong hits = new AtomicLong();
    private final AtomicLong kept = new AtomicLong();
    private final AtomicLong emptied = new AtomicLong();
    private volatile boolean over;
    private volatile Node primary;
    private long next;

    @Large
    @Test
    @Timeout(600)
    void noAnswerIsOlderThanTheLastPosition(@TempDir Path directory) throws Exception {
        try (Node first = new Node(directory, "first", "enable-debug-command yes");
                Node second = new Node(directory, "second", "enable-debug-command yes")) {
            primary = first;
            Node replica = second;
            follow(replica);
            List<Thread> caches = new ArrayList<>();
            for (int i = 0; i < CACHES; i++) {
                Random own = new Random(SEED + i);
                caches.add(Thread.ofVirtual().start(() -> read(own)));
            }
            for (int i = 0; i < FAILOVERS && wrong.get() == null; i++) {
                write(600);
                Node failed = primary;
                failOver(replica);
                write(300);
                failed.start("replicaof 127.0.0.1 " + primary.port);
                replica = failed;
                awaitTrue(replica::isLinked);
            }
            write(300);
            // A fast machine may come here before any link broke under a full cache.
            for (int i = 0; i < 100 && kept.get() == 0 && wrong.get() == null; i++) {
                primary.ask("client kill type normal");
                write(10);
                LockSupport.parkNanos(3 * HEARTBEAT_NS);
            }
            over = true;
            for (Thread cache : caches) {
                cache.join();
            }
        }
        String result = "seed " + SEED + ": " + hits + " answers from caches, " + kept
                + " entries kept over broken links, " + emptied + " times everything forgotten";
        System.out.println(result);
        assertThat(wrong.get()).as(result).isNull();
        assertThat(hits.get()).as(result).isPositive();
        assertThat(kept.get()).as(result).isPositive();
    }

    private void follow(Node replica) throws IOException {
        replica.follow(primary);
        awaitTrue(replica::isLinked);
    }

    /** Promotes the replica. The last acknowledged writes reach only the old primary and are lost. */
    private void failOver(Node replica) throws IOException {
        assertThat(replica.ask("replicaof no one")).isEqualTo("+OK");
        String[] values = new String[KEYS];
        long[] expiriesMs = new long[KEYS];
        for (int i = 0; i < KEYS; i++) {
            values[i] = replica.ask("get key" + i);
            expiriesMs[i] = Long.parseLong(replica.ask("pttl key" + i).substring(1));
        }
        for (int i = 0; i < LOST; i++) {
            set("key" + random.nextInt(KEYS), "");
        }
        int[] numbers = new int[KEYS];
        for (int i = 0; i < KEYS; i++) {
            numbers[i] = history.writing("key" + i, values[i].equals("$-1") ? null : values[i]);
            if (expiriesMs[i] >= 0) {
                history.expires("key" + i, in(expiriesMs[i]));
            }
        }
        Node old = primary;
        primary = replica;
        old.ask("client kill type normal skipme yes");
        old.stop();
        for (int i = 0; i < KEYS; i++) {
            history.written("key" + i, numbers[i]);
        }
        LockSupport.parkNanos(3 * HEARTBEAT_NS); // without new writes, an entry that was wrongly kept shows up
    }

    private static long in(long ms) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms) + EXPIRY_NS;
    }

    private void write(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            change("key" + random.nextInt(KEYS));
            if (random.nextInt(200) == 0) {
                primary.ask("client kill type normal");
            }
        }
    }

    private void change(String key) throws IOException {
        int what = random.nextInt(100);
        if (what < 60) {
            set(key, " tags 1 " + key);
        } else if (what < 75) {
            long ms = 1 + random.nextInt(100);
            String value = "v" + next++;
            int number = history.writing(key, value);
            history.expires(key, Long.MAX_VALUE); // other threads may see the expiry before this one continues
            assertThat(primary.ask("set " + key + " " + value + " px " + ms)).isEqualTo("+OK");
            history.written(key, number);
            history.ends(key, number, in(ms));
        } else if (what < 98) {
            gone(key, "del " + key);
        } else if (random.nextInt(4) > 0) {
            set(key, " tags 2 both " + key);
            gone(key, "invalidate tag " + key);
        } else if (random.nextInt(10) == 0) {
            int[] numbers = new int[KEYS];
            for (int i = 0; i < KEYS; i++) {
                numbers[i] = history.writing("key" + i, null);
            }
            assertThat(primary.ask("flushall")).isEqualTo("+OK");
            for (int i = 0; i < KEYS; i++) {
                history.written("key" + i, numbers[i]);
            }
        }
    }

    private void set(String key, String options) throws IOException {
        String value = "v" + next++;
        int number = history.writing(key, value);
        assertThat(primary.ask("set " + key + " " + value + options)).isEqualTo("+OK");
        history.written(key, number);
    }

    private void gone(String key, String command) throws IOException {
        int number = history.writing(key, null);
        assertThat(primary.ask(command)).doesNotStartWith("-");
        history.written(key, number);
    }

    private void read(Random own) {
        try (NearCache cache = new NearCache(() -> primary, HEARTBEAT_NS)) {
            long counted = 0;
            while (!over && wrong.get() == null) {
                String key = "key" + own.nextInt(KEYS);
                try {
                    NearCache.Answer answer = cache.get(key);
                    hits.addAndGet(answer.cached() ? 1 : 0);
                    if (!history.hadSince(key, answer.value(), answer.sinceNs())) {
                        wrong.set(answer + " at " + System.nanoTime() + " of " + history.of(key));
                    }
                    if (own.nextInt(20_000) == 0) {
                        cache.disconnect();
                    }
                } catch (IOException e) {
                    LockSupport.parkNanos(1_000_000); // the primary has ended or closed the connection
                }
                kept.addAndGet(cache.kept - counted);
                counted = cache.kept;
                LockSupport.parkNanos(100_000);
            }
            emptied.addAndGet(cache.emptied);
        } catch (IOException | RuntimeException e) {
            wrong.set(e.toString());
        }
    }
}
