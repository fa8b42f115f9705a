package dev.torc.server.session;

import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedParser;
import dev.torc.protocol.reply.Reply;
import dev.torc.transport.Connection;

/** The connection of a client that speaks memcached's protocol. Only its parser differs from other sessions. */
final class MemcachedSession extends Session {
    /** The largest item before login: enough for user and password. */
    private static final long UNAUTHENTICATED_ITEM = 4 << 10;

    private final MemcachedParser parser = new MemcachedParser();

    /** Where a "get" of several keys goes on that is answered in part; 0 if there is none. */
    private int unansweredKey;

    MemcachedSession(LoopContext context, Connection connection) {
        super(context, connection);
        client.protocol(Reply.MEMCACHED);
    }

    @Override
    public boolean hasOneRequest() {
        return input.isAll(parser.consumed()) && !context.memcached().isOnSeveralKeys();
    }

    @Override
    int execute(long address, int length) {
        MemcachedRunner runner = context.memcached();
        long nowMs = context.nowMs();
        long pendingBefore = output.pendingBytes();
        int done = 0;
        int ran = 0;
        moreToRun = false;
        input.needed = 0;
        runner.begin(client, arrivedNs, nowMs);
        while (done < length) {
            boolean known = client.authenticated() || !context.server.requiresPassword();
            long itemMax = known ? context.network.memcachedItemSize.longValue() : UNAUTHENTICATED_ITEM;
            MemcachedParser.Outcome outcome = parser.parse(runner.request(), address + done, length - done, itemMax);
            if (outcome == MemcachedParser.Outcome.INCOMPLETE) {
                done += parser.consumed();
                input.needed = parser.needed();
                break;
            }
            if (outcome == MemcachedParser.Outcome.HOSTILE) {
                if (Memory.getByte(address + done + parser.consumed()) == MemcachedParser.BINARY) {
                    context.server
                            .log()
                            .warn(
                                    "closing client id={} addr={}: it speaks memcached's binary protocol (expected: text)",
                                    client.id(),
                                    remoteAddress());
                }
                client.closeAfterReply(true);
            } else if (!runner.run(outcome, unansweredKey)) {
                unansweredKey = runner.unansweredKey();
                parser.again();
                moreToRun = true;
                break;
            }
            unansweredKey = 0;
            outputLimit.check();
            if (broken || client.closeAfterReply()) {
                done = length;
                break;
            }
            done += parser.consumed();
            ran++;
            if (done < length && (ran == TURN_COMMANDS || output.pendingBytes() - pendingBefore >= TURN_REPLY_BYTES)) {
                moreToRun = true;
                break;
            }
        }
        runner.end(ran, arrivedNs);
        return done;
    }
}
