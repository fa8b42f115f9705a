package dev.torc.commands.call.client;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies of requests for later: of those that MULTI queues. A copy lies in the client's network memory, so that it
 * counts against that budget and leaves nothing on the heap.
 *
 * <pre>
 *  0  address of the next copy, or 0
 *  8  index of the command's spec
 * 12  number of arguments
 * 16  hash of the key, for a queued command that has exactly one
 * 24  the length of each, 4 bytes; then their bytes
 * </pre>
 */
public final class KeptRequest {
    private static final int SPEC = 8;
    private static final int COUNT = 12;
    private static final int KEY_HASH = 16;
    private static final int LENGTHS = 24;

    private KeptRequest() {}

    /** Copies a command into a buffer of its own; returns 0 if there is no room. */
    public static long copy(BufferPool pool, Arguments arguments, CommandSpec spec) {
        long copy = acquire(pool, size(arguments));
        if (copy != 0) {
            write(copy, arguments, spec, 0);
        }
        return copy;
    }

    /** Returns a buffer for copies, or 0 if there is no room. */
    static long acquire(BufferPool pool, long bytes) {
        return bytes > Integer.MAX_VALUE - 64 ? 0 : pool.acquire((int) bytes);
    }

    /** Returns the size in bytes of a command's copy. */
    static long size(Arguments arguments) {
        long bytes = LENGTHS + 4L * arguments.count();
        for (int i = 0; i < arguments.count(); i++) {
            bytes += arguments.length(i);
        }
        return bytes;
    }

    /** Copies a command to an address that has room for its {@link #size}. */
    static void write(long copy, Arguments arguments, CommandSpec spec, long keyHash) {
        Memory.putLong(copy, 0);
        Memory.putInt(copy + SPEC, spec.index());
        Memory.putInt(copy + COUNT, arguments.count());
        Memory.putLong(copy + KEY_HASH, keyHash);
        long to = copy + LENGTHS + 4L * arguments.count();
        for (int i = 0; i < arguments.count(); i++) {
            Memory.putInt(copy + LENGTHS + 4L * i, arguments.length(i));
            Memory.copy(arguments.address(i), to, arguments.length(i));
            to += arguments.length(i);
        }
    }

    public static long next(long copy) {
        return Memory.getLong(copy);
    }

    public static void next(long copy, long next) {
        Memory.putLong(copy, next);
    }

    public static long keyHash(long copy) {
        return Memory.getLong(copy + KEY_HASH);
    }

    public static int specIndex(long copy) {
        return Memory.getInt(copy + SPEC);
    }

    /** Returns the number of arguments, the command's name included. */
    public static int count(long copy) {
        return Memory.getInt(copy + COUNT);
    }

    /** Returns the arguments on the heap, in a list that the caller may change. */
    public static List<byte[]> words(long copy) {
        long[] addresses = new long[count(copy)];
        int[] lengths = new int[addresses.length];
        find(copy, addresses, lengths);
        List<byte[]> words = new ArrayList<>();
        for (int i = 0; i < addresses.length; i++) {
            words.add(Memory.toArray(addresses[i], lengths[i]));
        }
        return words;
    }

    /** Writes the addresses and lengths of the copied arguments into arrays of at least {@link #count} elements. */
    public static void find(long copy, long[] addresses, int[] lengths) {
        int count = count(copy);
        long at = copy + LENGTHS + 4L * count;
        for (int i = 0; i < count; i++) {
            addresses[i] = at;
            lengths[i] = Memory.getInt(copy + LENGTHS + 4L * i);
            at += lengths[i];
        }
    }
}
