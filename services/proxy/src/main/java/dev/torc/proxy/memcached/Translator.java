package dev.torc.proxy.memcached;

import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.protocol.memcached.Verb;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns a memcached client's request into requests to nodes. Torc's nodes get each key as one call of their command
 * MEMCACHED, whose reply is what the client gets. Memcached servers get it as {@link MemcachedText}. One object serves
 * a loop.
 */
public final class Translator {
    private static final String DELETE = "delete key";

    /** Sends the translated requests of one client. Each call must clear the encoder. */
    public interface Sender {
        /**
         * Sends a request about keys. If it may write, it is about the current key of the client's request alone.
         *
         * @param standIn the server that answers if the group's own cannot be reached
         * @param readOnly whether the request may run twice
         */
        void sendToGroup(Encoder request, Merge reply, int group, @Nullable NodeAddress standIn, boolean readOnly);

        /** Sends a request that may write any key of a shard. */
        void sendToShard(Encoder request, Merge reply, Shard shard);
    }

    private final MemcachedRequest request;
    private final Encoder encoder;
    private final NativeBuffer keyLine = NativeBuffer.permanent(MemcachedRequest.KEY_LINE_MAX);

    /** @param request the object that the loop's parsers fill */
    public Translator(MemcachedRequest request, BufferPool pool) {
        this.request = request;
        this.encoder = new Encoder(pool);
    }

    /** Sends a request that has one key. */
    public void sendKey(Placement placement, Sender to) {
        MemcachedReply reply = new MemcachedReply(1, request.noReply());
        if (placement.isMemcached()) {
            MemcachedText.write(request, encoder);
            reply.quiet(request.verb().isMeta() && request.flags().has('q') ? request.verb() : null);
        } else {
            call(request.dataLength() < 0 ? 3 : 4).word(request.lineAddress(), request.lineLength());
            if (request.dataLength() >= 0) {
                encoder.word(request.dataAddress(), request.dataLength());
            }
        }
        send(reply, placement, to);
    }

    /** Sends a request that has several keys, and stands at its first one. */
    public void sendKeys(int keys, Placement placement, Sender to) {
        if (placement.isMemcached() && (request.verb() == Verb.GET || request.verb() == Verb.GETS)) {
            sendToOwners(placement, to);
            return;
        }
        MemcachedReply reply = new MemcachedReply(keys, false);
        for (int i = 0; i < keys; i++) {
            if (placement.isMemcached()) {
                MemcachedText.write(request, encoder);
            } else {
                call(3).word(keyLine.address(), request.putLineOfKey(keyLine.address()));
            }
            send(reply, placement, to);
            request.nextKey();
        }
    }

    private void sendToOwners(Placement placement, Sender to) {
        List<MultiGet.Part> parts = MultiGet.split(request, placement);
        MemcachedReply reply = new MemcachedReply(parts.size(), false);
        for (MultiGet.Part part : parts) {
            MultiGet.Owner owner = part.owner();
            to.sendToGroup(encoder.text(part.text()), reply, owner.group(), owner.standIn(), true);
        }
    }

    /** Deletes the key of a storage request. The client gets no reply to that. */
    public void sendDelete(Placement placement, Sender to) {
        if (placement.isMemcached()) {
            MemcachedText.writeDelete(request, encoder);
        } else {
            call(3).word(DELETE);
        }
        send(new MemcachedReply(1, true), placement, to);
    }

    /** Sends flush_all to every shard. Torc's nodes get no delay. */
    public void sendFlush(Placement placement, Sender to, UnaryOperator<Merge> wrap) {
        List<Shard> shards = placement.shards();
        Merge reply = wrap.apply(MemcachedReply.ofFlush(shards.size(), request.noReply()));
        for (Shard shard : shards) {
            if (placement.isMemcached()) {
                MemcachedText.writeFlush(request, encoder);
            } else {
                encoder.command(2).word("FLUSHDB").word("ASYNC");
            }
            to.sendToShard(encoder, reply, shard);
        }
    }

    /** Begins a call of Torc's command with the current key. */
    private Encoder call(int words) {
        return encoder.command(words)
                .word(request.isReading() ? "MEMCACHED_RO" : "MEMCACHED")
                .word(request.keyAddress(), request.keyLength());
    }

    /** Sends the encoder's content to the node of the current key. */
    private void send(Merge reply, Placement placement, Sender to) {
        // On Torc's nodes "gets" may write: an entry gets its unique number when a client first asks for it.
        boolean readOnly = request.isReading() || placement.isMemcached() && request.verb() == Verb.GETS;
        int group = placement.group(0, request.keyAddress(), request.keyLength());
        NodeAddress standIn = placement.standIn(group, request.keyAddress(), request.keyLength());
        to.sendToGroup(encoder, reply, group, standIn, readOnly);
    }
}
