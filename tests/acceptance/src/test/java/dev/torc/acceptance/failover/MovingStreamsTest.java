package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.clients.PatientJedis;
import dev.torc.peers.Nightly;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;

/** Streams move to another shard while a group reads them: it gets every entry, and none twice. */
@Nightly
class MovingStreamsTest {
    private static final int STREAMS = 12;
    private static final String GROUP = "group";

    private final Set<String> added = ConcurrentHashMap.newKeySet();
    private final Map<String, AtomicInteger> delivered = new ConcurrentHashMap<>();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private volatile boolean adding = true;
    private volatile boolean allAreAdded;

    @Test
    void aGroupGetsEveryEntryOnceWhileItsStreamsMove(@TempDir Path home) throws Exception {
        try (GrowingCluster cluster = new GrowingCluster(home, 2, 1);
                RedisClusterClient redis = PatientJedis.cluster(cluster.port(0))) {
            for (int i = 0; i < STREAMS; i++) {
                redis.xgroupCreate("stream" + i, GROUP, new StreamEntryID(0, 0), true);
            }
            List<Thread> consumers = new ArrayList<>();
            Thread producer = start(() -> add(redis));
            for (int i = 0; i < 2; i++) {
                String name = "consumer" + i;
                consumers.add(start(() -> consume(redis, name)));
            }
            TestCluster.await("entries").until(() -> delivered.size() > 200);
            cluster.addShard();
            cluster.awaitMove();
            cluster.awaitBalance();
            cluster.removeShard("shard-1");
            cluster.awaitBalance();
            adding = false;
            producer.join();
            allAreAdded = true;
            for (Thread consumer : consumers) {
                consumer.join();
            }
            assertThat(errors).isEmpty();
            assertThat(delivered.keySet()).isEqualTo(added);
            assertThat(delivered).allSatisfy((_, times) -> assertThat(times).hasValue(1));
            for (int i = 0; i < STREAMS; i++) {
                assertThat(redis.xpending("stream" + i, GROUP).getTotal()).isZero();
            }
        }
    }

    private Thread start(Runnable work) {
        return Thread.ofPlatform().start(() -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                errors.add(e);
            }
        });
    }

    private void add(RedisClusterClient redis) {
        for (int i = 0; adding; i++) {
            String key = "stream" + i % STREAMS;
            added.add(key + " " + redis.xadd(key, StreamEntryID.NEW_ENTRY, Map.of("number", Integer.toString(i))));
        }
    }

    /** Waits for entries, and goes on until nothing is left. */
    private void consume(RedisClusterClient redis, String name) {
        int empty = 0;
        for (int i = 0; empty < STREAMS; i++) {
            boolean isLastLook = allAreAdded;
            String key = "stream" + i % STREAMS;
            List<Map.Entry<String, List<StreamEntry>>> found = redis.xreadGroup(
                    GROUP,
                    name,
                    XReadGroupParams.xReadGroupParams().count(10).block(20),
                    Map.of(key, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
            empty = found == null && isLastLook ? empty + 1 : 0;
            if (found != null) {
                for (StreamEntry entry : found.getFirst().getValue()) {
                    delivered
                            .computeIfAbsent(key + " " + entry.getID(), _ -> new AtomicInteger())
                            .incrementAndGet();
                    redis.xack(key, GROUP, entry.getID());
                }
            }
        }
    }
}
