package dev.torc.commands.feature.memcached;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedRequest;

/** Attaches MEMCACHED and MEMCACHED_RO. */
public final class MemcachedCommands {
    private MemcachedCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("memcached", Locking.KEY, MemcachedCommands::need, MemcachedCommands::run)
                .on("memcached_ro", MemcachedCommands::runReading);
    }

    private static void run(Call call) {
        run(Exchange.of(call));
    }

    private static void run(Exchange x) {
        // The key is an argument of its own, which the line's checks have not seen. Answers have room for a short one.
        boolean tooLong = x.call().length(1) > MemcachedRequest.KEY_MAX;
        String error = tooLong ? MemcachedRequest.BAD_FORMAT : x.request.error();
        boolean hasData = x.call().count() == 4;
        if (error != null
                || x.request.dataLength() >= 0 != hasData
                || !x.request.verb().hasKey()) {
            x.answer.send(x.request.noReply() ? Exchange.NOTHING : TextRequests.line(error == null ? "ERROR" : error));
        } else if (x.request.verb().isMeta()) {
            MetaRequests.run(x);
        } else {
            TextRequests.run(x);
        }
    }

    /** Runs requests that change nothing, so replicas run them too. */
    private static void runReading(Call call) {
        Exchange x = Exchange.of(call);
        if (x.request.error() == null && !x.request.isReading()) {
            x.answer
                    .text(
                            "SERVER_ERROR the request may change the key (expected: get, or mg with other flags than c, N, R and T)")
                    .end()
                    .send();
        } else {
            run(x);
        }
    }

    /**
     * Returns what a request adds to memory beyond its data, which append and prepend copy. A request without data may
     * run when memory is full.
     */
    private static long need(Call call) {
        if (call.count() < 4) {
            return MemoryNeed.NOTHING;
        }
        long line = call.address(2);
        int length = call.length(2);
        return mayExtend(line, length) ? call.keyspace().valueLength(call.db(), call.key(1), call.nowMs()) : 0;
    }

    /** Whether a request may extend a value: append, prepend, and ms with a mode. */
    private static boolean mayExtend(long line, int length) {
        if (length < 2 || Memory.getByte(line) != 'm') {
            return length > 1 && (Memory.getByte(line + 1) == 'p' || Memory.getByte(line) == 'p');
        }
        for (int i = 1; i < length; i++) {
            if (Memory.getByte(line + i) == 'M' && Memory.getByte(line + i - 1) == ' ') {
                return true;
            }
        }
        return false;
    }
}
