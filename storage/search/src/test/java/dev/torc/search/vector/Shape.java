package dev.torc.search.vector;

import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;

/** Kinds of data that an index must cope with. */
enum Shape {
    /** Like embeddings: many dimensions, of which few are independent. */
    EMBEDDED(48),
    /** Points in a cube. */
    SPACE(3),
    LINE(1),
    /** Lengths that differ by a factor of up to 1,000. */
    UNNORMALISED(13),
    CLUSTERS(16),
    /** Clusters that are so tight and far from the origin that a code cannot tell their points apart. */
    FAR_CLUSTERS(16),
    /** Only 60 different vectors. */
    DUPLICATES(16);

    final int dimensions;

    Shape(int dimensions) {
        this.dimensions = dimensions;
    }

    Supplier<float[]> source(Random random) {
        float[][] bases = new float[60][];
        for (int i = 0; i < bases.length; i++) {
            bases[i] = vector(at -> random.nextGaussian());
        }
        return () -> {
            float[] base = bases[random.nextInt(bases.length)];
            double scale = Math.pow(1_000, random.nextDouble());
            return switch (this) {
                case EMBEDDED -> mixture(bases, random);
                case SPACE, LINE -> vector(at -> random.nextDouble() - 0.25);
                case UNNORMALISED -> vector(at -> scale * random.nextGaussian());
                case CLUSTERS -> vector(at -> base[at] + 0.1 * random.nextGaussian());
                case FAR_CLUSTERS -> vector(at -> 300 * base[at] + random.nextGaussian());
                case DUPLICATES -> base;
            };
        };
    }

    private float[] mixture(float[][] bases, Random random) {
        float[] sum = new float[dimensions];
        for (int i = 0; i < 14; i++) {
            double weight = random.nextGaussian();
            for (int at = 0; at < dimensions; at++) {
                sum[at] += (float) (weight * bases[i][at]);
            }
        }
        return sum;
    }

    private float[] vector(IntToDoubleFunction component) {
        float[] vector = new float[dimensions];
        for (int at = 0; at < dimensions; at++) {
            vector[at] = (float) component.applyAsDouble(at);
        }
        return vector;
    }
}
