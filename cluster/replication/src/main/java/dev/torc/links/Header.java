package dev.torc.links;

import dev.torc.memory.Memory;

/**
 * How each message begins.
 *
 * <pre>
 *  0   1  type
 *  1   1  flags: bit 0, the replica is to acknowledge at once; bit 1, it is to sync its journal and report its disk
 *  2   2  0
 *  4   4  CRC32C of the body
 *  8   8  length of the body
 * 16   8  number of the sender's epoch
 * 24      body
 * </pre>
 */
final class Header {
    static final int BYTES = 24;
    static final int ACKNOWLEDGE = 1;
    static final int DISK = 2;

    /**
     * Maximum length of a body. A command's arguments are at most 1 GB unless a setting allows more, and its effects
     * are not much longer.
     */
    static final long BODY_MAX = 4L << 30;

    private Header() {}

    static void write(long to, MessageType type, int flags, long epoch, int checksum, long length) {
        Memory.putInt(to, type.number() | flags << 8);
        Memory.putInt(to + 4, checksum);
        Memory.putLong(to + 8, length);
        Memory.putLong(to + 16, epoch);
    }
}
