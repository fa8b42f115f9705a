package dev.torc.proxy.client;

import dev.torc.commands.feature.server.CommandLogCommands;
import dev.torc.commands.feature.server.CommandLogCommands.Question;
import dev.torc.protocol.reply.Reply;
import java.util.List;

/**
 * Runs SLOWLOG and COMMANDLOG on the proxy, which logs only slow requests. Entries are a server's, with one more
 * element that says where the time was spent.
 */
final class ProxySlowLog {
    private ProxySlowLog() {}

    static void run(ProxyCall call) {
        SlowRequests slow = call.caller().loop().proxy().slow();
        ClientState own = call.caller().state();
        Reply reply = call.reply();
        Question question = CommandLogCommands.read(call.is(0, "slowlog"), call, reply);
        if (question == null) {
            return;
        }
        if (question.type() != CommandLogCommands.Type.SLOW) {
            reply.error("ERR the proxy logs only slow commands (expected: the type slow, or sent to a node itself)");
        } else if (call.is(1, "len")) {
            reply.integer(slow.latest(own, Long.MAX_VALUE).size());
        } else if (call.is(1, "reset")) {
            slow.clear(own);
            reply.ok();
        } else {
            List<SlowRequests.Entry> entries =
                    slow.latest(own, question.count() < 0 ? Long.MAX_VALUE : question.count());
            reply.array(entries.size());
            for (SlowRequests.Entry entry : entries) {
                CommandLogCommands.write(entry.logged(), 1, reply);
                reply.bulk(entry.times());
            }
        }
    }
}
