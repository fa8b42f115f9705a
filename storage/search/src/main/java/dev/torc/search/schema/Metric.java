package dev.torc.search.schema;

/** How the distance of two vectors is measured, as in Redis. */
public enum Metric {
    /** The square of the Euclidean distance. */
    L2,
    /** One minus the inner product. */
    IP,
    /** One minus the cosine of the angle. A vector of zeros has the distance 1 from all. */
    COSINE;

    /** A sum of squares below this has lost digits, because its terms are too small for a float. */
    private static final float SQUARES_MIN = 1e-30f;

    /**
     * Returns the distance of two finite vectors of one length, which is never NaN. The loops keep several sums,
     * because the compiler may not reorder the additions of one.
     */
    public float distance(float[] a, float[] b) {
        return switch (this) {
            case L2 -> squaredDistance(a, b);
            case IP -> {
                float product = product(a, b);
                yield 1 - (Float.isFinite(product) ? product : (float) wideProduct(a, b));
            }
            case COSINE -> (float) (1 - Math.clamp(cosine(a, b), -1.0, 1.0));
        };
    }

    private static double cosine(float[] a, float[] b) {
        float aa = product(a, a);
        float bb = product(b, b);
        if (Math.min(aa, bb) > SQUARES_MIN && Float.isFinite(aa + bb)) {
            return product(a, b) / Math.sqrt((double) aa * bb);
        }
        double lengths = Math.sqrt(wideProduct(a, a) * wideProduct(b, b));
        return lengths == 0 ? 0 : wideProduct(a, b) / lengths;
    }

    private static float squaredDistance(float[] a, float[] b) {
        float s0 = 0;
        float s1 = 0;
        float s2 = 0;
        float s3 = 0;
        int i = 0;
        for (; i < a.length - 3; i += 4) {
            s0 += square(a[i] - b[i]);
            s1 += square(a[i + 1] - b[i + 1]);
            s2 += square(a[i + 2] - b[i + 2]);
            s3 += square(a[i + 3] - b[i + 3]);
        }
        for (; i < a.length; i++) {
            s0 += square(a[i] - b[i]);
        }
        return (s0 + s1) + (s2 + s3);
    }

    private static float square(float number) {
        return number * number;
    }

    private static float product(float[] a, float[] b) {
        float s0 = 0;
        float s1 = 0;
        float s2 = 0;
        float s3 = 0;
        int i = 0;
        for (; i < a.length - 3; i += 4) {
            s0 += a[i] * b[i];
            s1 += a[i + 1] * b[i + 1];
            s2 += a[i + 2] * b[i + 2];
            s3 += a[i + 3] * b[i + 3];
        }
        for (; i < a.length; i++) {
            s0 += a[i] * b[i];
        }
        return (s0 + s1) + (s2 + s3);
    }

    /** Returns the inner product of vectors whose products are too large or too small for a float. */
    private static double wideProduct(float[] a, float[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += (double) a[i] * b[i];
        }
        return sum;
    }
}
