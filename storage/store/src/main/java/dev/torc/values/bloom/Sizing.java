package dev.torc.values.bloom;

/**
 * What a user has asked of a filter, and the sizes of its layers that follow from it. Layers count from 0.
 *
 * <p>Layer i of a filter that grows may have 1 / ((i + 1) (i + 2)) of the false positives. These shares add up to less
 * than 1, so the whole filter keeps its rate. Halving the share would do that too, but costs each further layer 1.4
 * more bits an item.
 *
 * @param rate the share of other items that the filter may take for its own
 * @param capacity the items that the first layer holds
 * @param expansion each layer holds so many times the items of the one before; 0 if the filter does not grow
 */
public record Sizing(double rate, int capacity, int expansion) {
    public static final int CAPACITY_MAX = 1 << 30;
    public static final int EXPANSION_MAX = 1 << 15;

    /** A look-up visits each layer, so their number has a limit. */
    public static final int LAYERS_MAX = 256;

    /** Redis's defaults. */
    public static final Sizing DEFAULT = new Sizing(0.01, 100, 2);

    /** A higher rate counts as this one, as in Redis. */
    private static final double RATE_MAX = 0.25;

    /** A lower rate counts as this one. An item's hash has 64 bits, so more bits in the filter would not help. */
    private static final double RATE_MIN = 0x1p-64;

    public static boolean isRate(double rate) {
        return rate > 0 && rate < 1;
    }

    boolean isValid() {
        return isRate(rate) && capacity > 0 && capacity <= CAPACITY_MAX && expansion >= 0 && expansion <= EXPANSION_MAX;
    }

    /** Returns how many layers the filter may have. */
    public int layersMax() {
        return expansion == 0 ? 1 : LAYERS_MAX;
    }

    /** Returns the items that a layer holds. For a layer that is too large to exist, the result is only large. */
    public int capacityOf(int layer) {
        return (int) (capacity * StrictMath.pow(expansion, layer));
    }

    /** Returns the bytes of a layer, with its header. */
    public long bytesOf(int layer) {
        return BloomFilter.LAYER_HEADER + slicesOf(layer) * sliceBytesOf(layer);
    }

    /** Returns how many bits an item sets in a layer. A layer is smallest if half of its bits are set in the end. */
    int slicesOf(int layer) {
        return (int) Math.round(-StrictMath.log(rateOf(layer)) / StrictMath.log(2));
    }

    /** After n items, a share 1 - (1 - 1/m)^n of a slice's m bits is set. This method solves that for m. */
    long sliceBytesOf(int layer) {
        double layerRate = rateOf(layer);
        double setShare = StrictMath.pow(layerRate, 1.0 / slicesOf(layer));
        // False positives are not counted as items, so a full layer has seen more than its capacity.
        double items = capacityOf(layer) / (1 - layerRate);
        return (long) Math.ceil(-1 / StrictMath.expm1(StrictMath.log1p(-setShare) / items) / Byte.SIZE);
    }

    private double rateOf(int layer) {
        double whole = Math.clamp(rate, RATE_MIN, RATE_MAX);
        return expansion == 0 ? whole : whole / ((layer + 1.0) * (layer + 2));
    }
}
