package dev.torc.search.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import org.junit.jupiter.api.Test;

class MetricTest {
    @Test
    void distancesAreThoseOfThePlainFormulas() {
        Random random = new Random(1);
        for (int length = 1; length < 20; length++) {
            float[] a = new float[length];
            float[] b = new float[length];
            double ab = 0;
            double aa = 0;
            double bb = 0;
            for (int i = 0; i < length; i++) {
                a[i] = random.nextFloat(-1, 1);
                b[i] = random.nextFloat(-1, 1);
                ab += a[i] * b[i];
                aa += a[i] * a[i];
                bb += b[i] * b[i];
            }
            assertThat((double) Metric.L2.distance(a, b)).isCloseTo(aa - 2 * ab + bb, within(1e-5));
            assertThat((double) Metric.IP.distance(a, b)).isCloseTo(1 - ab, within(1e-5));
            assertThat((double) Metric.COSINE.distance(a, b)).isCloseTo(1 - ab / Math.sqrt(aa * bb), within(1e-5));
            assertThat(Metric.COSINE.distance(a, a)).isZero();
        }
    }

    @Test
    void extremeVectorsHaveDistances() {
        float[] huge = {3e38f, 3e38f};
        assertThat(Metric.COSINE.distance(huge, new float[] {1e-40f, 1e-40f})).isCloseTo(0, within(1e-6f));
        assertThat(Metric.COSINE.distance(huge, new float[2])).isEqualTo(1);
        assertThat(Metric.IP.distance(huge, new float[] {3e38f, -3e38f})).isEqualTo(1);
    }
}
