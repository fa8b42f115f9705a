package dev.torc.commands.feature.scripting;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.text.Numbers;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The words of a command that a script calls. They are copied out of the heap, because commands expect them there. Each
 * event loop has one such object.
 */
final class CommandWords {
    private static final int OWN_BYTES = 32 << 10;

    /** Room for a number's text, and for what writing it may overwrite. */
    private static final int NUMBER_BYTES = 32;

    private final NativeBuffer own = NativeBuffer.permanent(OWN_BYTES);
    private long chunk;
    private @Nullable BufferPool lender;

    long[] addresses = new long[16];
    int[] lengths = new int[16];
    int count;

    /**
     * Copies the arguments of {@code redis.call}, which must be strings and numbers.
     *
     * @throws LuaError with Redis's text if there are no arguments, or others
     */
    void take(Arguments arguments, BufferPool pool) {
        count = arguments.count();
        if (count == 0) {
            throw CommandError.of("ERR Please specify at least one argument for this redis lib call");
        }
        if (count > addresses.length) {
            addresses = new long[Math.max(count, 2 * addresses.length)];
            lengths = new int[addresses.length];
        }
        long bytes = 0;
        for (int i = 1; i <= count; i++) {
            Object word = arguments.get(i);
            if (word instanceof LuaString text) {
                bytes += text.length();
            } else if (word instanceof Double) {
                bytes += NUMBER_BYTES;
            } else {
                throw CommandError.of("ERR Lua redis lib command arguments must be strings or integers");
            }
        }
        long to = bytes <= OWN_BYTES ? own.address() : borrow(bytes, pool);
        for (int i = 0; i < count; i++) {
            addresses[i] = to;
            lengths[i] =
                    arguments.get(i + 1) instanceof LuaString text ? put(to, text) : put(to, arguments.number(i + 1));
            to += lengths[i];
        }
    }

    /** Writes a word and returns its length. */
    private static int put(long to, LuaString text) {
        Memory.copy(text.bytes(), 0, to, text.length());
        return text.length();
    }

    private static int put(long to, double number) {
        return Numbers.putDouble(to, number == 0 ? 0 : number); // -0 becomes 0, as in Redis
    }

    private long borrow(long bytes, BufferPool pool) {
        chunk = bytes > Integer.MAX_VALUE ? 0 : pool.acquire((int) bytes);
        if (chunk == 0) {
            throw CommandError.of(
                    "ERR a command of a script is too long for the clients' memory (see: maxmemory-clients)");
        }
        lender = pool;
        return chunk;
    }

    /** Releases the memory after the command has run. */
    void free() {
        if (lender != null) {
            lender.release(chunk);
            lender = null;
        }
        if (addresses.length > 1_000) {
            addresses = Arrays.copyOf(addresses, 16);
            lengths = Arrays.copyOf(lengths, 16);
        }
    }
}
