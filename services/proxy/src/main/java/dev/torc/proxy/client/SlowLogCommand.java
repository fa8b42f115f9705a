package dev.torc.proxy.client;

import dev.torc.protocol.reply.Errors;
import java.util.List;

/** Runs SLOWLOG on the proxy. Entries are Redis's, with one more element that says where the time was spent. */
final class SlowLogCommand {
    private static final int USUAL = 10;

    private final SlowRequests slow;

    SlowLogCommand(SlowRequests slow) {
        this.slow = slow;
    }

    byte[] run(Client client, CommandWords words) {
        ClientState own = client.state();
        if (words.is(1, "len")) {
            return new Answer(false)
                    .integer(slow.latest(own, Integer.MAX_VALUE).size())
                    .bytes();
        }
        if (words.is(1, "reset")) {
            slow.clear(own);
            return Answer.OK;
        }
        if (!words.is(1, "get")) {
            return new Answer(false)
                    .array(1)
                    .bulk("SLOWLOG GET [count], LEN and RESET, of requests that were slow through this proxy.")
                    .bytes();
        }
        int most = USUAL;
        if (words.count() > 2) {
            try {
                most = Integer.parseInt(words.text(2));
            } catch (NumberFormatException e) {
                return Answer.error(Errors.NOT_AN_INTEGER.text());
            }
        }
        if (most < -1) {
            return Answer.error(Errors.SLOWLOG_COUNT.text());
        }
        List<SlowRequests.Entry> entries = slow.latest(own, most < 0 ? Integer.MAX_VALUE : most);
        Answer answer = new Answer(client.state().resp3).array(entries.size());
        for (SlowRequests.Entry entry : entries) {
            answer.array(7).integer(entry.id()).integer(entry.atSeconds()).integer(entry.totalUs());
            answer.array(entry.words().size());
            entry.words().forEach(answer::bulk);
            answer.bulk(entry.client()).bulk(entry.clientName());
            answer.bulk("queue_us=" + entry.queueUs() + " network_us=" + entry.networkUs() + " node_us="
                    + entry.nodeUs() + " node=" + entry.node() + " user=" + Tenant.nameOf(entry.tenant()));
        }
        return answer.bytes();
    }
}
