package dev.torc.search.vector;

import static dev.torc.search.schema.FieldType.Algorithm.HNSW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.roaringbitmap.RoaringBitmap;

/** The graphs are large enough to be walked: a search scans up to 768 vectors, or 2,304 of uneven lengths. */
class HnswIndexTest {
    @Large
    @ParameterizedTest
    @EnumSource
    void findsNearlyAllNeighboursInAnyData(Shape shape) {
        List<Metric> all = List.of(Metric.values());
        for (Metric metric : Effort.of(List.of(all.get(shape.ordinal() % all.size())), all)) {
            try (Trial trial = new Trial(HNSW, metric, shape).fill(3_500)) {
                trial.shuffledDocuments().subList(0, 500).forEach(trial::remove);
                trial.checkGraph();
                assertThat(trial.recall(50, null)).as("%s", metric).isGreaterThan(0.95);
            }
        }
    }

    @Nightly
    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "SPACE", "CLUSTERS"})
    void recallAndMemoryAreAsAtTheStartAfterTenTurnovers(Shape shape) {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, shape).fill(2_000)) {
            double recall = trial.recall(200, null);
            long bytes = trial.heap.usedBytes();
            for (int turnover = 0; turnover < 10; turnover++) {
                List<Integer> documents = trial.shuffledDocuments();
                for (int start = 0; start < documents.size(); start += 200) {
                    documents.subList(start, start + 200).forEach(trial::remove);
                    trial.fill(200);
                }
                trial.checkGraph();
            }
            assertThat(trial.recall(200, null)).isGreaterThan(recall - 0.015).isGreaterThan(0.96);
            assertThat(trial.heap.usedBytes()).isLessThan(bytes + bytes / 30);
        }
    }

    @Large
    @Test
    void aWalkDoesASmallPartOfAScansWork() {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, Shape.EMBEDDED).fill(10_000)) {
            AtomicLong looksAtTheClock = new AtomicLong();
            Deadline deadline = new Deadline(looksAtTheClock::incrementAndGet, 1_000);
            for (int i = 0; i < 100; i++) {
                float[] query = trial.draw();
                trial.index.nearest(query, 10, 10, null, trial.judge(query), deadline);
            }
            // A deadline looks at the clock every 4,096 steps. Scans would spend 3 for each vector.
            assertThat(looksAtTheClock.get() * 4_096).isLessThan(100 * 10_000 * 3 / 8);
            assertThat(trial.judgements).isLessThan(100 * 20);
        }
    }

    @Large
    @Test
    void filtersAndRejectionsCostNeitherResultsNorRecall() {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, Shape.EMBEDDED).fill(8_000)) {
            for (int passing : new int[] {7_000, 4_000, 400, 3}) {
                assertThat(trial.recall(30, RoaringBitmap.bitmapOfRange(0, passing)))
                        .isGreaterThan(0.95);
                trial.lives = document -> document < passing;
                assertThat(trial.recall(30, null)).isGreaterThan(0.95);
                trial.lives = document -> true;
            }
            // This filter removes the whole neighbourhood of half of the queries.
            RoaringBitmap oneSide = new RoaringBitmap();
            trial.vectors.keySet().stream()
                    .filter(one -> trial.vectors.get(one)[0] > 0)
                    .forEach(oneSide::add);
            assertThat(trial.recall(50, oneSide)).isGreaterThan(0.95);
            trial.lives = document -> false;
            assertThat(trial.nearest(trial.draw(), 10, null)).isEmpty();
        }
    }

    @Large
    @Test
    void aRangeWidensAsFarAsItsRadiusNeeds() {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, Shape.EMBEDDED).fill(5_000)) {
            for (int count : new int[] {5, 60, 1_000}) {
                int found = 0;
                for (int i = 0; i < 20; i++) {
                    float[] query = trial.draw();
                    float radius = trial.scanned(query, count, null).getLast();
                    List<Float> distances = trial.within(query, radius, null);
                    assertThat(distances).allMatch(distance -> distance <= radius);
                    found += distances.size();
                }
                assertThat(found).isGreaterThan(19 * count);
            }
        }
    }

    @Large
    @Test
    void vectorsWithoutLinksAreFound() {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, Shape.SPACE)) {
            trial.add(new float[3]);
            trial.fill(1_500);
            float[] waiting = trial.draw();
            trial.add(waiting);
            assertThat(trial.index.unlinked()).isOne();
            assertThat(trial.nearest(waiting, 1, null)).isEqualTo(trial.scanned(waiting, 1, null));
            assertThat(trial.nearest(waiting, 2_000, null)).hasSize(1_502);
            assertThat(trial.nearest(new float[3], 2, null)).containsExactly(1f, 1f);
        }
    }

    @Large
    @Test
    void shrinksWithEachRemovalAndToNothing() {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, Shape.EMBEDDED).fill(10_000)) {
            long bytes = trial.heap.usedBytes();
            trial.shuffledDocuments().stream().skip(1_000).forEach(trial::remove);
            trial.checkGraph();
            assertThat(trial.heap.usedBytes()).isBetween(trial.index.bytes(), bytes / 6);
            assertThat(trial.recall(100, null)).isGreaterThan(0.96);
            trial.shuffledDocuments().forEach(trial::remove);
            trial.checkGraph();
            assertThat(trial.heap.usedBytes()).isZero();
            assertThat(trial.index.bytes()).isZero();
        }
    }

    @Test
    void plansThatChangesHaveOvertakenLeaveASoundGraph() {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, Shape.SPACE)) {
            List<Runnable> prepared = new ArrayList<>();
            for (int step = 0; step < 3_000; step++) {
                boolean isGrowing = step % 1_000 < 600;
                int choice = trial.random.nextInt(10);
                if (choice < (isGrowing ? 5 : 1) || trial.vectors.isEmpty()) {
                    trial.add(step % 16 == 0 ? new float[3] : trial.draw());
                } else if (choice < 8) {
                    change(trial, choice);
                } else if (choice == 8) {
                    Runnable rest = trial.index.prepareUpkeep();
                    prepared.add(rest == null ? () -> {} : rest);
                } else if (!prepared.isEmpty()) {
                    prepared.remove(trial.random.nextInt(prepared.size())).run();
                }
                if (step % 50 == 0) {
                    trial.checkGraph();
                }
            }
            prepared.forEach(Runnable::run);
            trial.link();
            trial.checkGraph();
        }
    }

    private static void change(Trial trial, int choice) {
        int document = trial.shuffledDocuments().getFirst();
        if (choice == 6) {
            trial.move(document);
        } else {
            trial.remove(document);
        }
        if (choice == 7) {
            trial.put(document, trial.draw());
        }
    }

    @Large
    @Test
    void severalThreadsLinkBesideRemovals() throws Exception {
        try (Trial trial = new Trial(HNSW, Metric.COSINE, Shape.EMBEDDED);
                ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 4_000; i++) {
                trial.add(trial.draw());
            }
            List<Integer> doomed = new ArrayList<>(trial.shuffledDocuments().subList(0, 1_000));
            ReadWriteLock lock = new ReentrantReadWriteLock();
            Callable<Void> upkeep = () -> {
                while (linkAndRemove(trial, lock, doomed)) {}
                return null;
            };
            for (Future<Void> ended : threads.invokeAll(List.of(upkeep, upkeep, upkeep, upkeep))) {
                ended.get();
            }
            assertThat(trial.index.unlinked()).isZero();
            trial.checkGraph();
            assertThat(trial.recall(100, null)).isGreaterThan(0.95);
        }
    }

    private static boolean linkAndRemove(Trial trial, ReadWriteLock lock, List<Integer> doomed) {
        Runnable rest;
        lock.readLock().lock();
        try {
            rest = trial.index.prepareUpkeep();
        } finally {
            lock.readLock().unlock();
        }
        if (rest == null) {
            return false;
        }
        lock.writeLock().lock();
        try {
            for (int i = 0; i < 5 && !doomed.isEmpty(); i++) {
                trial.remove(doomed.removeLast());
            }
            rest.run();
        } finally {
            lock.writeLock().unlock();
        }
        return true;
    }
}
