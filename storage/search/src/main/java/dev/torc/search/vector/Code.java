package dev.torc.search.vector;

import dev.torc.memory.Memory;
import dev.torc.search.schema.Metric;
import java.util.Arrays;

/**
 * A vector in one byte a component (scalar quantisation), ready to be compared with stored codes. Component {@code i}
 * stands for {@code low + step * level[i]}. For the cosine, the vector is scaled to length 1 first. One thread.
 *
 * <p>A code knows its error, the Euclidean distance between the vector and what the code stands for. So two codes give
 * a lower bound of the true distance, by the triangle inequality.
 *
 * <p>A vector is <i>irregular</i> if floats cannot hold its distances: it has a NaN or a huge component, or no
 * direction for the cosine. Its code has no bound, and only the judge can place it.
 *
 * <pre>
 *   stored:  float low | float step | float error | int sum of levels | int sum of their squares | levels, padded to 4
 * </pre>
 */
final class Code {
    private static final int LOW = 0;
    private static final int STEP = 4;
    private static final int ERROR = 8;
    private static final int SUM = 12;
    private static final int SQUARES = 16;
    private static final int LEVELS = 20;

    /** The sum of two products of levels must fit into 16 bits. */
    private static final int LEVEL_MAX = 181;

    private static final int EVEN_BYTES = 0x00FF00FF;

    /** The square of a length between this and its inverse fits a float easily. */
    private static final double LENGTH_MAX = 1e17;

    /** Covers the rounding in this class, as a share of a vector's range. */
    private static final double OWN_ROUNDING = 1e-6;

    private final Metric metric;
    private final int dimensions;

    /** By what share the judge's sum of floats can be wrong. */
    private final double judgeRounding;

    /** For each four levels, the first in the upper half and the third in the lower half. */
    private final int[] evenLevels;

    /** For each four levels, the second in the upper half and the fourth in the lower half. */
    private final int[] oddLevels;

    /** A copy of stored levels, four in each word. C2 vectorises loops over arrays, but not over addresses. */
    private final int[] words;

    private double low;
    private double step;
    private double error;
    private int sum;
    private int squares;

    Code(Metric metric, int dimensions) {
        this.metric = metric;
        this.dimensions = dimensions;
        this.judgeRounding = (dimensions + 8) * 0x1p-22;
        this.words = new int[Math.ceilDiv(dimensions, Integer.BYTES)];
        this.evenLevels = new int[words.length];
        this.oddLevels = new int[words.length];
    }

    static int storedBytes(int dimensions) {
        return LEVELS + Math.ceilDiv(dimensions, Integer.BYTES) * Integer.BYTES;
    }

    /** Makes this the code of a vector. */
    void encode(float[] vector) {
        if (vector.length != dimensions) {
            throw new IllegalArgumentException("dimensions, " + vector.length + " (expected: " + dimensions + ")");
        }
        double squaredLength = 0;
        float least = vector[0];
        float most = vector[0];
        for (float component : vector) {
            squaredLength += (double) component * component;
            least = Math.min(least, component);
            most = Math.max(most, component);
        }
        double length = Math.sqrt(squaredLength);
        if (length < LENGTH_MAX && (metric != Metric.COSINE || length > 1 / LENGTH_MAX)) {
            quantise(vector, metric == Metric.COSINE ? 1 / length : 1, least, most);
        } else {
            low = Double.NaN;
        }
    }

    private void quantise(float[] vector, double scale, double least, double most) {
        double range = (most - least) * scale;
        low = (float) (least * scale);
        step = (float) (range / LEVEL_MAX);
        sum = 0;
        squares = 0;
        Arrays.fill(evenLevels, 0);
        Arrays.fill(oddLevels, 0);
        double levelsPerUnit = step == 0 ? 0 : 1 / step;
        double squaredError = 0;
        for (int i = 0; i < dimensions; i++) {
            double aboveLow = vector[i] * scale - low;
            int level = Math.max(0, Math.min(LEVEL_MAX, (int) (aboveLow * levelsPerUnit + 0.5)));
            double missed = aboveLow - step * level;
            squaredError += missed * missed;
            sum += level;
            squares += level * level;
            int[] levels = (i & 1) == 0 ? evenLevels : oddLevels;
            levels[i >> 2] |= (i & 2) == 0 ? level << 16 : level;
        }
        error = Math.nextUp((float) (Math.sqrt(squaredError) + OWN_ROUNDING * range * Math.sqrt(dimensions)));
    }

    void store(long code) {
        putFloat(code + LOW, low);
        putFloat(code + STEP, step);
        putFloat(code + ERROR, error);
        Memory.putInt(code + SUM, sum);
        Memory.putInt(code + SQUARES, squares);
        for (int i = 0; i < words.length; i++) {
            Memory.putInt(code + LEVELS + 4L * i, Integer.rotateLeft(evenLevels[i] | oddLevels[i] << 8, 16));
        }
    }

    /** Makes this a copy of a stored code. */
    void load(long code) {
        low = getFloat(code + LOW);
        step = getFloat(code + STEP);
        error = getFloat(code + ERROR);
        sum = Memory.getInt(code + SUM);
        squares = Memory.getInt(code + SQUARES);
        Memory.getInts(code + LEVELS, words);
        for (int i = 0; i < words.length; i++) {
            int swapped = Integer.rotateLeft(words[i], 16);
            evenLevels[i] = swapped & EVEN_BYTES;
            oddLevels[i] = swapped >>> 8 & EVEN_BYTES;
        }
    }

    boolean isRegular() {
        return !Double.isNaN(low);
    }

    static boolean isRegular(long code) {
        return !Float.isNaN(getFloat(code + LOW));
    }

    /** Returns what one comparison costs, in the steps of a deadline. */
    int work() {
        return 2 + dimensions / 64;
    }

    /** Returns a number that orders stored codes as the metric does. It is NaN if one of the two is irregular. */
    double estimate(long code) {
        return metric == Metric.IP ? -innerProduct(code) : squaredDistance(code);
    }

    /** Returns the square of the Euclidean distance between what the two codes stand for. */
    double squaredDistance(long code) {
        double shift = low - getFloat(code + LOW);
        double itsStep = getFloat(code + STEP);
        double own = step * step * squares + itsStep * itsStep * Memory.getInt(code + SQUARES);
        double shared = 2 * step * itsStep * product(code);
        double shifted = shift * (dimensions * shift + 2 * (step * sum - itsStep * Memory.getInt(code + SUM)));
        return Math.abs(own - shared + shifted);
    }

    private double innerProduct(long code) {
        double itsLow = getFloat(code + LOW);
        double itsStep = getFloat(code + STEP);
        return low * (dimensions * itsLow + itsStep * Memory.getInt(code + SUM))
                + step * (itsLow * sum + itsStep * product(code));
    }

    /** Returns the sum of the products of this code's levels and those of a stored one. */
    private int product(long code) {
        Memory.getInts(code + LEVELS, words);
        return product(evenLevels, oddLevels, words);
    }

    /**
     * One multiplication gives the sum of two products in its upper half. C2 vectorises this loop, and makes it several
     * times as fast. With the server's flags it does so only if the loop's bound is the least of all three lengths.
     */
    private static int product(int[] evenLevels, int[] oddLevels, int[] words) {
        int length = Math.min(evenLevels.length, Math.min(oddLevels.length, words.length));
        int product = 0;
        for (int i = 0; i < length; i++) {
            int word = words[i];
            product += (evenLevels[i] * (word & EVEN_BYTES) >>> 16) + (oddLevels[i] * (word >>> 8 & EVEN_BYTES) >>> 16);
        }
        return product;
    }

    /** Returns a distance that the judge's is never below. */
    float lowerBound(long code) {
        return bound(code, estimate(code), 1);
    }

    /**
     * Returns a distance that the judge's is hardly ever below. In many dimensions it is much closer than
     * {@link #lowerBound}, because the errors point in random directions. It allows for four standard deviations.
     */
    float likelyBound(long code, double estimate) {
        double itsError = getFloat(code + ERROR);
        double unbiased = metric == Metric.IP ? estimate : Math.max(0, estimate - error * error - itsError * itsError);
        return bound(code, unbiased, Math.min(1, 3 / Math.sqrt(dimensions)));
    }

    private float bound(long code, double estimate, double errorShare) {
        double itsError = getFloat(code + ERROR);
        double bound;
        if (metric == Metric.IP) {
            double length = length() + error;
            double itsLength = itsError
                    + length(
                            getFloat(code + LOW),
                            getFloat(code + STEP),
                            Memory.getInt(code + SUM),
                            Memory.getInt(code + SQUARES));
            double doubt = errorShare * (error * itsLength + itsError * length);
            bound = 1 + estimate - doubt - judgeRounding * (1 + length * itsLength);
        } else {
            double gap = Math.sqrt(estimate) - errorShare * (error + itsError);
            double squared = gap < 0 ? 0 : gap * gap;
            bound = metric == Metric.L2
                    ? squared * (1 - judgeRounding) - Float.MIN_NORMAL
                    : squared / 2 - judgeRounding;
        }
        return Double.isNaN(bound) ? Float.NEGATIVE_INFINITY : (float) bound;
    }

    /** Returns the length of what this code stands for. */
    double length() {
        return length(low, step, sum, squares);
    }

    private double length(double low, double step, int sum, int squares) {
        return Math.sqrt(Math.abs(low * (dimensions * low + 2 * step * sum) + step * step * squares));
    }

    private static float getFloat(long address) {
        return Float.intBitsToFloat(Memory.getInt(address));
    }

    private static void putFloat(long address, double value) {
        Memory.putInt(address, Float.floatToRawIntBits((float) value));
    }
}
