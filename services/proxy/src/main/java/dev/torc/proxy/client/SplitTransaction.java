package dev.torc.proxy.client;

import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Sends a transaction as one transaction for each group of its keys, for the option split-multi. Commands of one group
 * keep their order and stay atomic. The client gets all replies in the order of its commands.
 */
final class SplitTransaction {
    private static final long[] NONE = {};

    /** For each queued command its group in the upper half, and its index in the lower. */
    private long[] queued = NONE;

    private int count;

    /** Notes the group of the next command. */
    void add(int group) {
        if (count == queued.length) {
            queued = Arrays.copyOf(queued, Math.max(8, 2 * count));
        }
        queued[count] = (long) group << 32 | count;
        count++;
    }

    /** Returns the bytes of the heap that this takes. */
    int capacity() {
        return queued.length * Long.BYTES;
    }

    void clear() {
        queued = NONE;
        count = 0;
    }

    /**
     * Sends the parts.
     *
     * @param commands MULTI and the queued commands
     * @param requests makes the request of a part
     */
    void send(Client client, Encoder commands, boolean readOnly, Supplier<ClientRequest> requests) {
        int[] starts = starts(commands);
        Arrays.sort(queued, 0, count);
        int[] partOfCommand = new int[count];
        int parts = 0;
        for (int i = 0; i < count; i++) {
            parts += i == 0 || group(i) != group(i - 1) ? 1 : 0;
            partOfCommand[(int) queued[i]] = parts - 1;
        }
        ClientLoop loop = client.loop();
        Merge merge = Merges.ofTransaction(loop.memory().pool(), parts, partOfCommand, !readOnly);
        Encoder part = new Encoder(loop.memory().pool());
        for (int next = 0; next < count; ) {
            ClientRequest request = requests.get();
            request.group = group(next);
            request.merge = merge;
            request.repliesBefore = 1;
            part.command(1).word("MULTI");
            for (; next < count && group(next) == request.group; next++) {
                int index = (int) queued[next];
                part.appendCopy(commands.address() + starts[index], starts[index + 1] - starts[index]);
                request.repliesBefore++;
            }
            loop.dispatcher().send(client, request, part.command(1).word("EXEC"));
        }
    }

    private int group(int i) {
        return (int) (queued[i] >> 32);
    }

    /** Returns the offset of each queued command, and then the end of the last one. */
    private int[] starts(Encoder commands) {
        long end = commands.address() + commands.length();
        int[] starts = new int[count + 1];
        int at = 0;
        for (int i = 0; i <= count; i++) {
            at += Resp.lengthOf(commands.address() + at, end);
            starts[i] = at;
        }
        return starts;
    }
}
