package dev.torc.snapshot;

import java.nio.charset.StandardCharsets;

/**
 * The layout of a file of entries: a signature, a block of facts, blocks of {@link dev.torc.journal.Effects}, and an
 * empty last block. A journal's base and a backup's shard file are such files. See docs/format/entries.md.
 *
 * <pre>
 *  0   4  length of the content as it is stored, unsigned
 *  4   4  length of the content before compression; 0 if it is not compressed
 *  8   4  kind: 1 facts, 2 effects, 3 end, 4 dictionary
 * 12   4  CRC32C of the stored content
 * 16   8  offset of this block in the file
 * 24   4  CRC32C of the 24 bytes before
 * 28      content
 * </pre>
 */
public final class EntryFile {
    /** The length of the signature. That of an RDB file is the same. */
    public static final int HEADER_BYTES = 9;

    static final String MAGIC = "TORCE";
    static final String SIGNATURE = MAGIC + "0001";

    /** Version 2 adds dictionaries, and compressed strings of less than 256 KB. It is no longer written. */
    static final String SIGNATURE_2 = MAGIC + "0002";

    /**
     * Version 3 adds longer compressed strings, hashes and JSON documents. It is written only if values are compressed.
     */
    static final String SIGNATURE_3 = MAGIC + "0003";

    /** The fact that lists the IDs of the dictionaries, whose blocks follow in this order. */
    static final String DICTIONARIES = "dictionaries";

    /** The bit in a SET's encoding that marks a compressed value. */
    static final int COMPRESSED = 4;

    /** This and a database's number name the fact that tells about how many keys the database gets. */
    static final String KEYS = "keys-";

    static final int STORED = 0;
    static final int PLAIN = 4;
    static final int KIND = 8;
    static final int CONTENT_SUM = 12;
    static final int OFFSET = 16;
    static final int HEAD_SUM = 24;
    static final int HEAD_BYTES = 28;

    static final int FACTS = 1;
    static final int EFFECTS = 2;
    static final int END = 3;
    static final int DICTIONARY = 4;

    /** A writer ends a block before it exceeds this size. A longer block has one effect, and is not compressed. */
    static final int BLOCK_BYTES = 512 << 10;

    private EntryFile() {}

    /** Returns whether a file that begins with these bytes is a file of entries, of any version. */
    public static boolean begins(byte[] first) {
        return new String(first, StandardCharsets.ISO_8859_1).startsWith(MAGIC);
    }
}
