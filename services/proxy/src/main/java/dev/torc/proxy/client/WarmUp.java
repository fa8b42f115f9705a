package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFinder;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;

/**
 * Fills new servers from those that had the keys before. If a GET finds no value, the former server is asked, and its
 * value is copied with its time to live. Writes delete the key on the former server, so that no old value comes back.
 */
final class WarmUp {
    private final ClientLoop loop;
    private final Encoder encoder;
    private final KeyPositions keys = new KeyPositions();

    WarmUp(ClientLoop loop) {
        this.loop = loop;
        this.encoder = new Encoder(loop.memory().pool());
    }

    /** Asks the key's former server for the value. Returns false if there is no such server or it cannot be reached. */
    boolean ask(Client client, ClientRequest request) {
        request.mayWarmUp = false;
        if (request.keyWord == 0) {
            return false; // another command precedes GET, and its reply would go to the next client
        }
        long address = request.address();
        long found = Resp.findWord(address, request.keyWord);
        long key = address + (found >>> 32);
        NodeAddress former = loop.placement().former(request.group, key, (int) found);
        NodeLink link = former == null ? null : loop.links().shared(former, kindOfFormer(client));
        if (link == null || link.isFull()) {
            return false;
        }
        encoder.command(2).word("PTTL").word(key, (int) found);
        encoder.appendCopy(address, request.length());
        request.warmsUp = encoder.sendTo(link, request, 1);
        return request.warmsUp;
    }

    /** Copies a value that was found to the key's new server, unless the key has a value there again. */
    void keep(Client client, ClientRequest request, long reply, int length) {
        if (Memory.getByte(reply) != '$' || length == 5 && Memory.getByte(reply + 1) == '-') {
            return;
        }
        long address = Resp.firstElement(Resp.firstElement(Resp.firstElement(request.address())));
        // The request holds PTTL and the key, then GET and the key again.
        long key = Resp.firstElement(address);
        int keyLength = (int) Resp.number(address);
        long value = Resp.firstElement(reply);
        boolean mortal = request.timeToLiveMs > 0;
        encoder.command(mortal ? 6 : 4).word("SET").word(key, keyLength).word(value, (int) Resp.number(reply));
        encoder.word("NX");
        if (mortal) {
            encoder.word("PX").word(Long.toString(request.timeToLiveMs));
        }
        Shard shard = loop.placement().shard(request.group);
        if (shard != null) {
            sendAside(shard.primary(), client.linkKind());
        }
        encoder.clear();
    }

    /** Deletes the keys of a write or a script from their former servers. */
    void forget(Client client, CommandSpec spec, CommandWords words) {
        if (!loop.placement().hasFormer() || spec.isReadonly()) {
            return;
        }
        KeyFinder.find(spec, words, keys);
        for (int i = 0; i < keys.count(); i++) {
            forget(client, words.address(keys.position(i)), words.length(keys.position(i)));
        }
    }

    /** Deletes the current key of a request from its former server, unless the value and its time to live stay. */
    void forget(Client client, MemcachedRequest request) {
        if (loop.placement().hasFormer() && mayChange(request)) {
            forget(client, request.keyAddress(), request.keyLength());
        }
    }

    private void forget(Client client, long key, int length) {
        Placement placement = loop.placement();
        NodeAddress former = placement.former(placement.group(key, length), key, length);
        if (former != null) {
            encoder.command(2).word("UNLINK").word(key, length);
            sendAside(former, kindOfFormer(client));
        }
    }

    private static boolean mayChange(MemcachedRequest request) {
        return switch (request.verb()) {
            case GET, GETS, META_DEBUG -> false;
            case META_GET -> request.flags().has('N') || request.flags().has('T');
            default -> true;
        };
    }

    /** No load ends at a former server, so its shield must neither hide a value nor let a reader wait. */
    private static int kindOfFormer(Client client) {
        return LinkKind.reading(client.linkKind(), ProxyReads.EXACT);
    }

    /** Sends the encoder's content, and ignores the reply. */
    private void sendAside(NodeAddress to, int kind) {
        encoder.sendTo(loop.links().shared(to, kind), new Request(), 0);
    }
}
