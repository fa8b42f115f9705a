package dev.torc.proxy.client;

import dev.torc.commands.feature.server.SlowLogCommand;
import dev.torc.commands.feature.stats.SlowLog;
import dev.torc.protocol.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs SLOWLOG on the proxy. Entries are a server's, with one more element that says where the time was spent. */
final class ProxySlowLog {
    private ProxySlowLog() {}

    static void run(ProxyCall call) {
        SlowRequests slow = call.caller().loop().proxy().slow();
        ClientState own = call.caller().state();
        Reply reply = call.reply();
        if (call.is(1, "len")) {
            reply.integer(slow.latest(own, Long.MAX_VALUE).size());
        } else if (call.is(1, "reset")) {
            slow.clear(own);
            reply.ok();
        } else {
            SlowLogCommand.count(call, reply).ifPresent(most -> {
                List<SlowRequests.Entry> entries = slow.latest(own, most < 0 ? Long.MAX_VALUE : most);
                reply.array(entries.size());
                entries.forEach(entry -> write(entry, reply));
            });
        }
    }

    private static void write(SlowRequests.Entry entry, Reply reply) {
        List<byte[]> words = entry.words().stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
        SlowLogCommand.write(
                new SlowLog.Entry(
                        entry.id(), entry.atSeconds(), entry.totalUs(), words, entry.client(), entry.clientName()),
                1,
                reply);
        reply.bulk("queue_us=" + entry.queueUs() + " network_us=" + entry.networkUs() + " node_us=" + entry.nodeUs()
                + " node=" + entry.node() + " user=" + Tenant.nameOf(entry.tenant()));
    }
}
