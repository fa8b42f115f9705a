package dev.torc.topology;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The difference between the texts of two topologies; docs/format/topology.md has the layout. A patch lists the pieces
 * of the new text: ranges of the old text, and added bytes. It knows nothing of what the text means, so a new kind of
 * line needs no change here. A checksum proves that the result is the text that the writer had.
 */
public final class Patch {
    /** The old text is searched in blocks of this many bytes. A shorter range costs as much as its bytes. */
    private static final int BLOCK = 16;

    private Patch() {}

    /** Returns the patch that leads from one encoded topology to another. */
    static byte[] between(byte[] before, byte[] after) {
        String old = text(before);
        String next = text(after);
        Map<String, Integer> blocks = blocks(old);
        StringBuilder patch = new StringBuilder("torc-patch 1 " + checksum(bytes(next)) + "\n");
        int done = 0;
        int at = 0;
        while (at + BLOCK <= next.length()) {
            Integer block = blocks.get(next.substring(at, at + BLOCK));
            if (block == null || block < 0) {
                at++;
                continue;
            }
            int shift = block - at;
            int start = at;
            while (start > done && start + shift > 0 && next.charAt(start - 1) == old.charAt(start + shift - 1)) {
                start--;
            }
            while (at < next.length() && at + shift < old.length() && next.charAt(at) == old.charAt(at + shift)) {
                at++;
            }
            writePiece(next.substring(done, start), start + shift, at - start, patch);
            done = at;
        }
        if (done < next.length()) {
            writePiece(next.substring(done), 0, 0, patch);
        }
        return Packed.pack(bytes(patch.toString()));
    }

    /** Returns the offset of each block, or -1 if it occurs several times and so does not tell a place. */
    private static Map<String, Integer> blocks(String text) {
        Map<String, Integer> blocks = HashMap.newHashMap(text.length() / BLOCK);
        for (int at = 0; at + BLOCK <= text.length(); at += BLOCK) {
            blocks.merge(text.substring(at, at + BLOCK), at, (first, second) -> -1);
        }
        return blocks;
    }

    private static void writePiece(String added, int offset, int length, StringBuilder patch) {
        patch.append(added.length()).append(' ').append(offset).append(' ').append(length);
        patch.append('\n').append(added);
    }

    /**
     * Returns the text that a patch makes of an encoded topology.
     *
     * @throws MalformedException if the patch is damaged, of a newer version, or made for another topology
     */
    public static byte[] apply(byte[] before, byte[] value) {
        String old = text(before);
        String patch = text(value);
        int at = lineEnd(patch, 0) + 1;
        Fields head = Fields.ofValue(bytes(patch.substring(0, at - 1)), "torc-patch", 1);
        long checksum = head.number("checksum", 0, 0xFFFFFFFFL);
        head.end();
        StringBuilder next = new StringBuilder(old.length() + patch.length());
        while (at < patch.length()) {
            int start = lineEnd(patch, at) + 1;
            Fields piece = new Fields("patch", patch.substring(at, start - 1));
            at = start + (int) piece.number("added bytes", 0, patch.length() - start);
            next.append(patch, start, at);
            int offset = (int) piece.number("offset", 0, old.length());
            int most = Math.min(old.length() - offset, TopologyFormat.MAX_BYTES - next.length());
            next.append(old, offset, offset + (int) piece.number("length", 0, most));
            piece.end();
        }
        byte[] result = bytes(next.toString());
        if (checksum(result) != checksum) {
            throw new MalformedException("patch: checksum " + checksum(result) + " (expected: " + checksum + ")");
        }
        return result;
    }

    private static int lineEnd(String patch, int from) {
        int end = patch.indexOf('\n', from);
        if (end < 0) {
            throw new MalformedException("patch: a line without an end");
        }
        return end;
    }

    private static long checksum(byte[] text) {
        CRC32C crc = new CRC32C();
        crc.update(text);
        return crc.getValue();
    }

    private static String text(byte[] value) {
        return new String(Packed.unpack(value, TopologyFormat.MAX_BYTES), StandardCharsets.ISO_8859_1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
