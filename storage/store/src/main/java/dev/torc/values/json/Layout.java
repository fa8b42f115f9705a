package dev.torc.values.json;

/**
 * The white space of a printed text, as JSON.GET's options give it.
 *
 * @param indent stands after each newline, once for each level
 * @param newline stands before each child, and before the end of a container that has children
 * @param space stands after a member's colon
 */
@SuppressWarnings("ArrayRecordComponent")
public record Layout(byte[] indent, byte[] newline, byte[] space) {
    public static final Layout COMPACT = new Layout(new byte[0], new byte[0], new byte[0]);
}
