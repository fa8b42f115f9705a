package dev.torc.proxy.resp;

import dev.torc.memory.Memory;
import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.ReplyScanner;
import dev.torc.protocol.reply.Bytes;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads requests and replies where they lie. They must be complete and well-formed, since no bounds are checked. */
public final class Resp {
    private Resp() {}

    /** Returns the number in a reply's first line: an integer, or the count of an aggregate. Negative for null. */
    public static long number(long address) {
        long number = 0;
        boolean negative = false;
        for (long at = address + 1; ; at++) {
            int c = Memory.getByte(at);
            if (c == '\r') {
                return negative ? -number : number;
            }
            if (c == '-') {
                negative = true;
            } else {
                number = number * 10 + (c - '0');
            }
        }
    }

    /** Returns the address of an aggregate's first element. */
    public static long firstElement(long address) {
        long at = address;
        while (Memory.getByte(at) != '\n') {
            at++;
        }
        return at + 1;
    }

    /** Returns the content of a bulk string, one character for each byte. */
    public static String text(long bulk) {
        return Memory.toLatin1(firstElement(bulk), (int) number(bulk));
    }

    /** Returns the text of an error reply, or null for any other reply. */
    public static @Nullable String error(String reply) {
        return reply.startsWith("-") ? reply.substring(1, reply.length() - 2) : null;
    }

    /** Returns the address behind a bulk string. */
    public static long next(long bulk) {
        return firstElement(bulk) + number(bulk) + 2;
    }

    /** Returns the length of a reply that is known to be complete. */
    public static int lengthOf(long address, long end) {
        try {
            return new ReplyScanner().scan(address, (int) (end - address));
        } catch (MalformedReplyException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Finds a word of a request. Returns the word's offset in the upper half and its length in the lower.
     *
     * @param address of a request in Redis's protocol
     * @param word index of the word from 1 on; the request must have it
     */
    public static long findWord(long address, int word) {
        long at = firstElement(address);
        for (int i = 0; i < word; i++) {
            at = next(at);
        }
        return firstElement(at) - address << 32 | number(at);
    }

    /** Appends a line of a type and a number. Returns false if there is no memory for it. */
    public static boolean writeLine(Bytes output, char type, long number) {
        return output.append((type + Long.toString(number) + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }
}
