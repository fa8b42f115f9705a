package dev.torc.slots;

import dev.torc.commands.call.client.Client;
import dev.torc.links.FetchRequest;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A link on which another shard's primary fetches slots, with its progress. Its {@link SlotSender} and the event loop
 * with the target's reports change this object.
 */
final class OutgoingMove {
    /** Maximum lag of a target that counts as ready. Commands wait about that long when the slots are frozen. */
    private static final long READY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Client client;
    private final FetchRequest request;
    private volatile @Nullable SlotSender sender;
    private volatile boolean cut;
    private volatile long totalKeys;
    private volatile long totalBytes;
    private volatile long keys;
    private volatile long bytes;
    private volatile boolean copied;
    private volatile long asOfNs;

    OutgoingMove(Client client, FetchRequest request) {
        this.client = client;
        this.request = request;
    }

    Client client() {
        return client;
    }

    FetchRequest request() {
        return request;
    }

    // ---- the copy, written by the sender's thread

    void sender(SlotSender to) {
        sender = to;
        if (cut) {
            to.cut(); // the link ended before there was a sender
        }
    }

    /** Sets the amount of data to copy. */
    void total(long allKeys, long allBytes) {
        totalKeys = allKeys;
        totalBytes = allBytes;
    }

    /** Counts what was sent. */
    void sent(long allKeys, long allBytes) {
        keys = allKeys;
        bytes = allBytes;
    }

    /** Called when the copy is complete. */
    void copied() {
        copied = true;
    }

    long totalKeys() {
        return totalKeys;
    }

    long totalBytes() {
        return totalBytes;
    }

    long keys() {
        return keys;
    }

    long bytes() {
        return bytes;
    }

    // ---- the target

    /** Notes that the target and its replicas have all changes up to a time of this server's monotonic clock. */
    void reached(long upToNs) {
        asOfNs = upToNs;
    }

    boolean isReady() {
        return copied && System.nanoTime() - asOfNs < READY_NS;
    }

    // ---- the link

    void hold(long position, long number) {
        SlotSender current = sender;
        if (current != null) {
            current.hold(position, number);
        }
    }

    void cut() {
        cut = true;
        SlotSender current = sender;
        if (current != null) {
            current.cut();
        }
        client.connection().kill();
    }
}
