package dev.torc.search.vector;

import static dev.torc.search.schema.FieldType.Algorithm.FLAT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Metric;
import dev.torc.search.schema.SearchException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.roaringbitmap.RoaringBitmap;

class FlatIndexTest {
    @ParameterizedTest
    @EnumSource
    void findsWhatAPlainScanFinds(Shape shape) {
        for (Metric metric : Metric.values()) {
            try (Trial trial = new Trial(FLAT, metric, shape).fill(700)) {
                List<Integer> documents = trial.shuffledDocuments();
                documents.subList(0, 100).forEach(trial::remove);
                documents.subList(100, 150).forEach(trial::move);
                assertExact(trial, trial.draw(), null);
                assertExact(trial, trial.vectors.get(documents.getLast()), null);
                assertExact(trial, trial.draw(), RoaringBitmap.bitmapOfRange(50, 600));
                assertExact(trial, trial.draw(), RoaringBitmap.bitmapOf(1, 2, 3, 5, 8, 13, 21, 720, 1_000_000));
                trial.lives = document -> document % 10 == 0;
                assertExact(trial, trial.draw(), null);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void isExactForVectorsThatFloatsHardlyHold(Metric metric) {
        float[] odd = {0, Float.MIN_VALUE, 1e-25f, -1e-18f, 1e16f, -1e20f, Float.MAX_VALUE, 1 / 0f, -1 / 0f, Float.NaN};
        try (Trial trial = new Trial(FLAT, metric, Shape.SPACE).fill(10)) {
            for (float component : odd) {
                trial.add(new float[] {component, component, component});
                trial.add(new float[] {component, 0, -component});
                trial.add(new float[] {1, component, 2});
            }
            for (float[] query : trial.vectors.values()) {
                assertExact(trial, query, null);
            }
        }
    }

    private static void assertExact(Trial trial, float[] query, @Nullable RoaringBitmap among) {
        List<Float> all = trial.scanned(query, Integer.MAX_VALUE, among);
        for (int count : new int[] {0, 1, 10, Integer.MAX_VALUE}) {
            assertThat(trial.nearest(query, count, among)).isEqualTo(all.subList(0, Math.min(count, all.size())));
        }
        float radius = all.isEmpty() ? 1 : all.get(all.size() / 8);
        assertThat(trial.within(query, radius, among).stream().sorted().toList())
                .isEqualTo(all.stream().filter(distance -> distance <= radius).toList());
    }

    @Test
    void theSumsOfTheLongestCodeDoNotOverflow() {
        float[] vector = new float[32_768];
        Arrays.fill(vector, 1, vector.length, 1);
        Code code = new Code(Metric.L2, vector.length);
        try (Trial trial = new Trial(FLAT, Metric.L2, Shape.LINE)) {
            long stored = trial.heap.allocate(Code.storedBytes(vector.length));
            code.encode(vector);
            code.store(stored);
            assertThat(code.squaredDistance(stored)).isZero();
            Arrays.fill(vector, 1, 101, 0);
            code.encode(vector);
            assertThat(code.squaredDistance(stored)).isBetween(99.9, 100.1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void asksTheJudgeAboutFewVectors(Metric metric) {
        try (Trial trial = new Trial(FLAT, metric, Shape.EMBEDDED).fill(3_000)) {
            assertThat(trial.recall(2, null)).isEqualTo(1);
            assertThat(trial.judgements).isLessThan(2 * 80);
        }
    }

    @Test
    void memoryFollowsTheVectors() {
        try (Trial trial = new Trial(FLAT, Metric.L2, Shape.EMBEDDED).fill(1)) {
            assertThat(trial.heap.usedBytes()).isLessThan(500);
            trial.fill(5_000);
            assertThat(trial.heap.usedBytes()).isBetween(trial.index.bytes(), 5_000 * 85L);
            trial.shuffledDocuments().stream().skip(10).forEach(trial::remove);
            assertThat(trial.heap.usedBytes()).isBetween(trial.index.bytes(), 7_000L);
            trial.shuffledDocuments().forEach(trial::remove);
            assertThat(trial.heap.usedBytes()).isZero();
            assertThat(trial.index.bytes()).isZero();
        }
    }

    @Test
    void aScanEndsAtItsDeadline() {
        try (Trial trial = new Trial(FLAT, Metric.L2, Shape.SPACE).fill(3_000)) {
            AtomicLong nowNs = new AtomicLong();
            Deadline deadline = new Deadline(() -> nowNs.addAndGet(2_000_000), 1);
            float[] query = trial.draw();
            assertThatThrownBy(() -> trial.index.nearest(query, 1, 10, null, trial.judge(query), deadline))
                    .isInstanceOf(SearchException.class);
        }
    }
}
