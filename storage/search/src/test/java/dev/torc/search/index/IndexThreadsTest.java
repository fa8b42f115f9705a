package dev.torc.search.index;

import static dev.torc.search.index.IndexedStore.blob;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.search.query.Query;
import dev.torc.search.schema.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writers, searches and upkeep on threads of their own. */
@Large
class IndexThreadsTest implements MaintenanceThreads {
    private static final String INDEX = "i PREFIX 1 doc: SCHEMA version TAG colour TAG"
            + " v VECTOR HNSW 10 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 M 8 EF_CONSTRUCTION 20";
    private static final int STEADY = 50;

    private final ScheduledExecutorService upkeep = Executors.newScheduledThreadPool(threads());
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final IndexedStore store = new IndexedStore(4, this);

    @Override
    public void after(long delayNs, Runnable task) {
        var _ = CompletableFuture.runAsync(task, each -> upkeep.schedule(each, delayNs, TimeUnit.NANOSECONDS))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        failures.add(failure);
                    }
                });
    }

    @Override
    public int threads() {
        return 3;
    }

    @AfterEach
    void close() {
        clients.close();
        store.indexes.close();
        upkeep.close();
        store.close();
        assertThat(failures).isEmpty();
    }

    @Test
    void findsEachAcknowledgedWriteWhileTheIndexIsBuiltAgainAndAgain() throws Exception {
        for (int i = 0; i < STEADY; i++) {
            store.hash("doc:steady:" + i, "colour", "red", "v", blob(i, 0));
        }
        store.define(INDEX);
        AtomicBoolean isOver = new AtomicBoolean();
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int writer = i;
            writers.add(clients.submit(() -> writeAndSearch(writer)));
        }
        Future<?> reader = clients.submit(() -> {
            while (!isOver.get()) {
                readNeighbours();
            }
        });
        try {
            for (Future<?> writer : writers) {
                writer.get();
            }
        } finally {
            isOver.set(true);
        }
        reader.get();
        assertThat(store.keys("i", "*"))
                .containsExactlyInAnyOrderElementsOf(
                        store.scan(store.index("i").schema(), Query.ALL).keySet());
    }

    private void writeAndSearch(int writer) {
        Random random = new Random(writer);
        for (int step = 0; step < 6_000; step++) {
            String key = "doc:" + writer + ":" + random.nextInt(300);
            String version = "w" + writer + "s" + step;
            String colour = random.nextBoolean() ? "red" : "blue";
            store.hash(
                    key, "version", version, "colour", colour, "v", blob(random.nextInt(STEADY), random.nextFloat()));
            if (step % 8 == 0) {
                assertThat(store.keys("i", "@version:{" + version + "}")).containsExactly(key);
            } else if (step % 8 == 1) {
                store.delete(key);
                assertThat(store.keys("i", "@version:{" + version + "}")).isEmpty();
            } else if (step % 1_000 == 2) {
                store.withAllLocked(() -> {
                    store.keyspace.swap(0, 1);
                    store.keyspace.swap(0, 1);
                });
            }
        }
    }

    private void readNeighbours() {
        List<String> keys = store.search("i", store.parse("i", "@colour:{red}=>[KNN 10 @v $v]", 25, 1), matches -> {
            List<String> read = new ArrayList<>();
            while (matches.next()) {
                if (matches.read(value -> String.valueOf(value.load("colour", 2))) instanceof String colour) {
                    assertThat(colour).isEqualTo("red");
                    read.add(matches.key());
                }
            }
            return read;
        });
        assertThat(keys).hasSize(10).doesNotHaveDuplicates();
    }

    @Test
    void aLongSearchHoldsUpNoWriteAndOtherSearchesEndInTime() {
        store.define(INDEX);
        store.search("i", store.parse("i", "*"), matches -> {
            CompletableFuture.runAsync(
                            () -> {
                                store.hash("doc:1", "colour", "red");
                                Scope scope = new Scope(null, null, new Deadline(System::nanoTime, 20));
                                assertThatThrownBy(() -> store.index("i")
                                                .search(store.parse("i", "*"), scope, Matches::skipRest))
                                        .hasMessageStartingWith("Timeout limit was reached");
                            },
                            clients)
                    .join();
            return matches.skipRest();
        });
        assertThat(store.keys("i", "*")).containsExactly("doc:1");
    }
}
