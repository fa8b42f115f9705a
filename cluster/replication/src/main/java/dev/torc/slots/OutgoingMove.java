package dev.torc.slots;

import dev.torc.commands.call.client.Client;
import dev.torc.links.FetchRequest;
import dev.torc.links.Outbox;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A link on which another shard's primary fetches slots, with its progress. Its {@link SlotSender} and the event loop
 * with the target's reports change this object.
 */
final class OutgoingMove {
    /** Maximum lag of a target that counts as ready. Commands wait about that long when the slots are frozen. */
    private static final long READY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A freeze of the slots. When the target has everything up to the position, it confirms the number. */
    record Hold(long position, long number) {}

    final Client client;
    final FetchRequest request;
    final Outbox out;

    /** The size of the data to copy, and how much of it was sent. Only the sender's thread writes them. */
    volatile long totalBytes;

    volatile long sentKeys;
    volatile long sentBytes;
    volatile boolean isCopied;

    /** The target and its replicas have all changes up to this time of this server's monotonic clock. */
    volatile long asOfNs;

    volatile @Nullable Hold hold;

    OutgoingMove(Client client, FetchRequest request, Outbox out) {
        this.client = client;
        this.request = request;
        this.out = out;
    }

    boolean isReady() {
        return isCopied && System.nanoTime() - asOfNs < READY_NS;
    }
}
