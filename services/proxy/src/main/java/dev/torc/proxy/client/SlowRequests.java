package dev.torc.proxy.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the latest slow requests, and where their time was spent. Any thread may use it. */
public final class SlowRequests {
    private static final int KEPT = 128;

    /**
     * A slow request.
     *
     * @param tenant name of the client's tenant
     * @param words first words of the request
     * @param queueUs time until the request was sent to the node, earlier attempts included
     * @param networkUs shortest round trip to the node that was seen lately
     * @param nodeUs the remaining time
     */
    public record Entry(
            long id,
            long atSeconds,
            @Nullable Tenant tenant,
            List<String> words,
            String client,
            String clientName,
            String node,
            long queueUs,
            long networkUs,
            long nodeUs) {
        long totalUs() {
            return queueUs + networkUs + nodeUs;
        }
    }

    private final Deque<Entry> entries = new ArrayDeque<>();
    private long count;

    synchronized void add(List<String> words, Client client, String node, long queueUs, long networkUs, long nodeUs) {
        if (entries.size() == KEPT) {
            entries.removeLast();
        }
        entries.addFirst(new Entry(
                count++,
                System.currentTimeMillis() / 1_000,
                client.state().tenant(),
                words,
                client.connection().remoteAddress(),
                client.state().name,
                node,
                queueUs,
                networkUs,
                nodeUs));
    }

    /** Returns the number of slow requests since the start. */
    public synchronized long count() {
        return count;
    }

    /** Returns up to {@code most} entries that a client may see, the newest first. */
    synchronized List<Entry> latest(ClientState by, long most) {
        return entries.stream()
                .filter(entry -> by.sees(entry.tenant))
                .limit(most)
                .toList();
    }

    synchronized void clear(ClientState by) {
        entries.removeIf(entry -> by.sees(entry.tenant));
    }
}
