package dev.torc.proxy.memcached;

import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.Verb;
import dev.torc.protocol.reply.Bytes;
import dev.torc.protocol.reply.MemcachedErrors;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.Resp;
import org.jspecify.annotations.Nullable;

/**
 * Turns the nodes' replies into one for a memcached client. Torc's nodes send the client's text as a bulk string. Redis
 * errors are translated.
 */
final class MemcachedReply implements Merge {
    private static final int END = "END\r\n".length();

    private final boolean silent;
    private @Nullable Verb quiet;
    private int missing;
    private boolean failed;
    private boolean flushes;

    /**
     * @param parts number of keys that were requested; each reply ends with END, and only the last END is kept
     * @param silent whether the client wants no reply
     */
    MemcachedReply(int parts, boolean silent) {
        this.missing = parts;
        this.silent = silent;
    }

    /** Returns a merge of the nodes' replies to flush_all. */
    static MemcachedReply ofFlush(int parts, boolean silent) {
        MemcachedReply reply = new MemcachedReply(parts, silent);
        reply.flushes = true;
        return reply;
    }

    /** Sets a meta command whose flag q was removed before a memcached server got it. */
    void quiet(@Nullable Verb verb) {
        quiet = verb;
    }

    @Override
    public boolean isSilent() {
        return silent;
    }

    @Override
    public boolean add(long address, int length, Bytes output) {
        missing--;
        if (failed || silent) {
            return true;
        }
        int type = Memory.getByte(address);
        if (type == '-') {
            failed = true;
            return output.append(MemcachedErrors.reply(Memory.toLatin1(address + 1, length - 3)));
        }
        long text = type == '$' ? Resp.firstElement(address) : address;
        int bytes = type == '$' ? (int) Resp.number(address) : length;
        if (type != '$' && isError(address)) {
            failed = true;
            return output.append(text, bytes);
        }
        if (flushes) {
            return missing > 0 || output.append(Answer.memcached("OK"));
        }
        bytes -= missing > 0 ? END : 0;
        return bytes <= 0 || isUnwanted(text) || output.append(text, bytes);
    }

    /** Whether a memcached server's reply is ERROR, CLIENT_ERROR or SERVER_ERROR. No other reply begins like them. */
    private static boolean isError(long text) {
        int second = Memory.getByte(text + 1);
        return switch (Memory.getByte(text)) {
            case 'E' -> second == 'R';
            case 'C' -> second == 'L';
            case 'S' -> second == 'E';
            default -> false;
        };
    }

    /** Whether the flag q drops this reply: a miss of "mg", or the success of another meta command. */
    private boolean isUnwanted(long text) {
        int first = Memory.getByte(text);
        return quiet != null
                && (quiet == Verb.META_GET ? first == 'E' : quiet != Verb.META_DEBUG && (first == 'H' || first == 'V'));
    }
}
