package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedParser;
import dev.torc.protocol.memcached.MemcachedParser.Outcome;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.memcached.Translator;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import dev.torc.transport.Connection;
import org.jspecify.annotations.Nullable;

/** A client that speaks memcached's protocol. */
final class MemcachedClient extends Client implements Translator.Sender {
    /** Largest entry in bytes, memcached's default. */
    private static final long ITEM_MAX = 1 << 20;

    /**
     * Largest entry in bytes if the nodes are memcached servers. They refuse what exceeds their own limit (option -I).
     */
    private static final long SERVER_ITEM_MAX = 64 << 20;

    /** Largest entry in bytes before login, enough for user and password. */
    private static final long UNAUTHENTICATED_ITEM = 4 << 10;

    private final MemcachedParser parser = new MemcachedParser();
    private final MemcachedDispatcher dispatcher;

    MemcachedClient(ClientLoop loop, Connection connection, long id) {
        super(loop, connection, id);
        this.dispatcher = loop.memcached();
    }

    private long itemMax() {
        if (!state().isAuthenticated()) {
            return UNAUTHENTICATED_ITEM;
        }
        long chosen = loop().settings().itemMax();
        if (chosen > 0) {
            return chosen;
        }
        return dispatcher.hasMemcachedServers() ? SERVER_ITEM_MAX : ITEM_MAX;
    }

    @Override
    int run(long address, int length) {
        int done = 0;
        int window = window();
        while (done < length) {
            if (isHeldUp() || ran >= TURN_COMMANDS || queue().size() >= window) {
                moreToRun = true;
                return done;
            }
            Outcome outcome = parser.parse(dispatcher.request(), address + done, length - done, itemMax());
            if (outcome == Outcome.INCOMPLETE) {
                done += parser.consumed();
                needed = parser.needed();
                return done;
            }
            if (outcome == Outcome.HOSTILE) {
                if (Memory.getByte(address + done + parser.consumed()) == MemcachedParser.BINARY) {
                    closeAfterReplies("it speaks memcached's binary protocol (expected: text)");
                }
                closeAfterReplies();
            } else if (!dispatcher.dispatch(this, outcome)) {
                parser.again();
                moreToRun = true;
                return done;
            }
            if (isEnding()) {
                return length;
            }
            done += parser.consumed();
            ran++;
        }
        return done;
    }

    @Override
    public void sendToGroup(Encoder encoded, Merge reply, int group, @Nullable NodeAddress standIn, boolean readOnly) {
        MemcachedRequest request = dispatcher.request();
        loop().warmUp().forget(this, request);
        ClientRequest sent = new ClientRequest(queue());
        sent.group = group;
        sent.standIn = standIn;
        sent.readOnly = readOnly;
        sent.merge = reply;
        if (loop().hotKeys() != null && !readOnly) {
            sent.written = new int[] {WrittenKeys.hash(request.keyAddress(), request.keyLength())};
        }
        loop().dispatcher().send(this, sent, encoded);
    }

    @Override
    public void sendToShard(Encoder encoded, Merge reply, Shard shard) {
        ClientRequest sent = new ClientRequest(queue());
        sent.group = shard.group();
        sent.merge = reply;
        loop().dispatcher().send(this, sent, encoded);
    }

    @Override
    boolean speaksResp() {
        return false;
    }
}
