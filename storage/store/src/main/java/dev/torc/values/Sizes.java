package dev.torc.values;

/**
 * Limits for the parts of collections. Tests use others than {@link #STANDARD}: with small limits, trees change their
 * shape all the time.
 *
 * @param packedShift the limits of packed collections are divided by 2 to the power of this
 * @param leafBytes approximate size in bytes of a leaf's entries; with its header, a leaf fits into a slab's largest
 *     chunk
 * @param children maximum number of children of an inner node, 3 to {@value #CHILDREN_MAX}
 */
record Sizes(int packedShift, int leafBytes, int children) {
    static final int CHILDREN_MAX = 124;

    static final Sizes STANDARD = new Sizes(0, 1024 - Nodes.HEADER, CHILDREN_MAX);

    boolean fitsPacked(Kind kind, int entries, long bytes) {
        return entries <= kind.packedEntriesMax >> packedShift && bytes <= kind.packedBytesMax >> packedShift;
    }
}
