package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.LoadMeter.Measured;
import dev.torc.nodes.LoadMeter.Source;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots: a 15495, foo 12182. */
class LoadMeterTest {
    private static final byte[][] GET_FOO = {
        "GET".getBytes(StandardCharsets.US_ASCII), "foo".getBytes(StandardCharsets.US_ASCII)
    };

    @TempDir
    Path directory;

    private static Source source(String id, Node node) {
        return new Source(new Shard(id, 1, 1, node.id(), List.of(), Shard.State.SERVED), node);
    }

    @Test
    void tellsWhichSlotAndKeyAreBusy() throws Exception {
        try (LocalServers servers = new LocalServers(directory);
                var thread = Executors.newSingleThreadExecutor()) {
            Node busy = servers.start();
            Node idle = servers.start();
            LocalServers.ask(busy, "SET", "a", "1");
            AtomicBoolean ends = new AtomicBoolean();
            Future<?> load = thread.submit(() -> getFooUntil(ends, busy));

            LoadMeter meter = new LoadMeter(LocalServers.ACCESS);
            // On a busy machine the load may stand still for a whole measurement.
            Measured measured = await().pollDelay(Duration.ZERO)
                    .until(
                            () -> meter.measure(List.of(source("shard-1", busy), source("shard-2", idle)), 1),
                            found -> found.bySlot()[12_182] > 1_000);
            assertThat(measured.bySlot()[15_495]).isLessThan(100);
            assertThat(measured.shards()).hasSize(2).allMatch(shard -> shard.usedBytes() > 0);

            LoadMeter.HotKey key = meter.hottestKey(busy, 12_182);
            assertThat(key).isNotNull();
            assertThat(key.name()).isEqualTo("foo");
            assertThat(meter.hottestKey(busy, 1)).isNull();

            ends.set(true);
            load.get();
        }
    }

    private static Object getFooUntil(AtomicBoolean ends, Node node) throws IOException {
        try (NodeClient client = LocalServers.ACCESS.connect(node)) {
            while (!ends.get()) {
                for (int i = 0; i < 100; i++) {
                    client.send(GET_FOO);
                }
                for (int i = 0; i < 100; i++) {
                    client.receive();
                }
            }
        }
        return ends;
    }

    @Test
    void doesNotCountWhatManagersAndToolsAsk() throws Exception {
        try (LocalServers servers = new LocalServers(directory);
                var thread = Executors.newSingleThreadExecutor()) {
            Node node = servers.start();
            AtomicBoolean ends = new AtomicBoolean();
            Future<?> asking = thread.submit(() -> {
                try (NodeClient client = LocalServers.ACCESS.connect(node)) {
                    while (!ends.get()) {
                        client.call("PING");
                        client.call("CLIENT", "ID");
                    }
                }
                return ends;
            });
            assertThat(new LoadMeter(LocalServers.ACCESS).look(List.of(source("shard-1", node))))
                    .singleElement()
                    .satisfies(
                            reading -> assertThat(reading.load().operations()).isZero());
            ends.set(true);
            asking.get();
        }
    }

    @Test
    void onlyStateLimitsWhatAnEvictingShardCanTake() throws IOException {
        try (LocalServers servers = new LocalServers(directory)) {
            Node node = servers.start("maxmemory 4mb", "maxmemory-policy volatile-cache");
            LocalServers.ask(node, "SET", "page", "p".repeat(500_000));
            LocalServers.ask(node, "LPUSH", "queue", "j".repeat(100_000));
            LoadMeter meter = new LoadMeter(LocalServers.ACCESS);
            Source source = source("shard-1", node);

            assertThat(List.of(
                            meter.state(source),
                            meter.measure(List.of(source), 1).shards().getFirst()))
                    .allSatisfy(load -> {
                        assertThat(load.usedBytes()).isBetween(100_000L, 200_000L);
                        assertThat(load.maxBytes()).isEqualTo(4 << 20);
                    });

            LocalServers.ask(node, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
            assertThat(meter.state(source).maxBytes()).isZero();
        }
    }

    @Test
    void saysWhyANodeGivesNoFigures() throws IOException {
        Node nobody = new Node("1".repeat(40), 1, "127.0.0.1", 1, 0, "", "");
        assertThat(new LoadMeter(LocalServers.ACCESS).look(List.of(source("shard-1", nobody))))
                .singleElement()
                .satisfies(reading -> {
                    assertThat(reading.load()).isNull();
                    assertThat(reading.problem()).contains("127.0.0.1:1");
                });
    }
}
