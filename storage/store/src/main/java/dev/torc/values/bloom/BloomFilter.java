package dev.torc.values.bloom;

import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;

/**
 * Reads a filter's bytes, and writes the patches that change them. An item is its hash of 64 bits.
 *
 * <p>A filter is a header and <em>layers</em>. New items go into the last layer, and a new layer is added when that one
 * is full. A layer is divided into <em>slices</em> of equal length, and an item sets one bit in each. So an item never
 * sets two bits of one byte, and the rate of false positives has an exact formula, also for small filters.
 *
 * <p>Source: Almeida, Baquero, Preguiça, Hutchison: <i>Scalable Bloom Filters</i>, 2007.
 */
public final class BloomFilter {
    /** Maximum length of a filter. Its DUMP still fits into a request. */
    public static final int BYTES_MAX = 500 << 20;

    private static final int RATE = OpaqueBytes.BODY;
    private static final int FIRST_CAPACITY = RATE + Double.BYTES;
    private static final int EXPANSION = FIRST_CAPACITY + Integer.BYTES;
    private static final int ITEMS = EXPANSION + Integer.BYTES;

    /** The length of a filter without layers. */
    public static final int HEADER = ITEMS + Integer.BYTES;

    private static final int LAYER_CAPACITY = 0;
    private static final int SLICE_BYTES = LAYER_CAPACITY + Integer.BYTES;
    private static final int SLICES = SLICE_BYTES + Integer.BYTES;
    static final int LAYER_HEADER = SLICES + Byte.BYTES;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private BloomFilter() {}

    /** Writes a filter without layers into a buffer that has just begun a value. It is full until it {@link #grow}s. */
    public static OpaqueBuffer begin(Sizing sizing, OpaqueBuffer value) {
        value.addLong(Double.doubleToLongBits(sizing.rate()));
        value.addInt(sizing.capacity());
        value.addInt(sizing.expansion());
        value.addInt(0);
        return value;
    }

    public static Sizing sizing(OpaqueBytes filter) {
        Sizing sizing = new Sizing(
                Double.longBitsToDouble(filter.getLong(RATE)), filter.getInt(FIRST_CAPACITY), filter.getInt(EXPANSION));
        if (!sizing.isValid()) {
            throw new DamagedValueException(sizing + " (expected: numbers that BF.RESERVE takes)");
        }
        return sizing;
    }

    /** Returns how many items have been added. Those that the filter seemed to have already do not count. */
    public static int items(OpaqueBytes filter) {
        return filter.getInt(ITEMS);
    }

    public static int layers(OpaqueBytes filter) {
        int layers = 0;
        for (int at = HEADER; at < filter.length(); at = end(filter, at, layers++)) {}
        return layers;
    }

    /** Returns how many items all layers hold together. */
    public static long capacity(OpaqueBytes filter) {
        long capacity = 0;
        for (int at = HEADER, layer = 0; at < filter.length(); at = end(filter, at, layer++)) {
            capacity += filter.getInt(at + LAYER_CAPACITY);
        }
        return capacity;
    }

    /** Returns how many more items fit in before the filter has to grow. */
    public static long room(OpaqueBytes filter) {
        return capacity(filter) - items(filter);
    }

    /** Returns the offset behind a layer, after checking that the filter has all its bytes. */
    private static int end(OpaqueBytes filter, int at, int layer) {
        long bytes = (long) filter.getByte(at + SLICES) * filter.getInt(at + SLICE_BYTES);
        if (bytes <= 0 || bytes > filter.length() - at - LAYER_HEADER || layer >= Sizing.LAYERS_MAX) {
            throw new DamagedValueException("layer " + layer + " of " + bytes + " bytes (expected: at most "
                    + Sizing.LAYERS_MAX + " layers that end with the value)");
        }
        return at + LAYER_HEADER + (int) bytes;
    }

    /** Returns false if an item has certainly not been added. */
    public static boolean mayContain(OpaqueBytes filter, long hash) {
        for (int at = HEADER, layer = 0; at < filter.length(); layer++) {
            int end = end(filter, at, layer);
            if (hasAllBits(filter, at, layer, hash)) {
                return true;
            }
            at = end;
        }
        return false;
    }

    private static boolean hasAllBits(OpaqueBytes filter, int at, int layer, long hash) {
        int sliceBytes = filter.getInt(at + SLICE_BYTES);
        int slices = filter.getByte(at + SLICES);
        for (int slice = 0; slice < slices; slice++) {
            long bit = bit(hash, layer, slice, sliceBytes);
            if ((filter.getByte(at + LAYER_HEADER + (int) (bit >>> 3)) & mask(bit)) == 0) {
                return false;
            }
        }
        return true;
    }

    /** Adds an item to a filter that has {@link #room}. The patch gets the bytes that change, and the new count. */
    public static Patch add(OpaqueBytes filter, long hash, Patch patch) {
        int at = HEADER;
        int layer = 0;
        while (end(filter, at, layer) < filter.length()) {
            at = end(filter, at, layer++);
        }
        int sliceBytes = filter.getInt(at + SLICE_BYTES);
        int slices = filter.getByte(at + SLICES);
        for (int slice = 0; slice < slices; slice++) {
            long bit = bit(hash, layer, slice, sliceBytes);
            int offset = at + LAYER_HEADER + (int) (bit >>> 3);
            int bits = filter.getByte(offset);
            if ((bits & mask(bit)) == 0) {
                patch.putByte(offset, bits | mask(bit));
            }
        }
        patch.putInt(ITEMS, items(filter) + 1);
        return patch;
    }

    /** Returns an item's bit in a slice, counted from the layer's first bit. */
    private static long bit(long hash, int layer, int slice, int sliceBytes) {
        long sliceBits = (long) sliceBytes * Byte.SIZE;
        long random = scramble(hash + (layer << Byte.SIZE | slice) * GOLDEN_RATIO);
        return slice * sliceBits + Math.unsignedMultiplyHigh(random, sliceBits);
    }

    private static int mask(long bit) {
        return 1 << (int) (bit & 7);
    }

    /** Returns the output of the generator SplitMix64 for a state. It maps 0 to 0. */
    public static long scramble(long state) {
        long bits = (state ^ state >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }

    /** Adds an empty layer, which the caller has checked against the limits. The patch gets only its header. */
    public static Patch grow(OpaqueBytes filter, Patch patch) {
        Sizing sizing = sizing(filter);
        int layer = layers(filter);
        int at = patch.grow(Math.toIntExact(sizing.bytesOf(layer)));
        patch.putInt(at + LAYER_CAPACITY, sizing.capacityOf(layer));
        patch.putInt(at + SLICE_BYTES, (int) sizing.sliceBytesOf(layer));
        patch.putByte(at + SLICES, sizing.slicesOf(layer));
        return patch;
    }

    /** Throws a {@link DamagedValueException} unless the layers and the count agree with the header. */
    public static void check(OpaqueBytes filter) {
        Sizing sizing = sizing(filter);
        if (filter.length() > BYTES_MAX) {
            throw new DamagedValueException(filter.length() + " bytes (expected: at most " + BYTES_MAX + ")");
        }
        for (int at = HEADER, layer = 0; at < filter.length(); at = end(filter, at, layer++)) {
            if (layer >= sizing.layersMax()
                    || filter.getInt(at + LAYER_CAPACITY) != sizing.capacityOf(layer)
                    || filter.getInt(at + SLICE_BYTES) != sizing.sliceBytesOf(layer)
                    || filter.getByte(at + SLICES) != sizing.slicesOf(layer)) {
                throw new DamagedValueException("layer " + layer + " (expected: the sizes of " + sizing + ")");
            }
        }
        if (items(filter) < 0 || room(filter) < 0) {
            throw new DamagedValueException(
                    "a count of " + items(filter) + " (expected: 0 to " + capacity(filter) + ")");
        }
    }
}
