package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.memcached.MemcachedParser.Outcome;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.protocol.memcached.Verb;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.List;

/**
 * Sends memcached's requests to the nodes of their keys. Torc's nodes get each key as one call of their command
 * MEMCACHED, whose reply is what the client gets. Memcached servers get it as {@link MemcachedText}. Requests about the
 * server or the connection are answered by the proxy. One object serves a loop.
 */
final class MemcachedDispatcher {
    private static final byte[] NOTHING = new byte[0];
    private static final String VERSION = "1.6.18";
    private static final String DELETE = "delete key";

    /** Most keys of one "get", since each may become a request of its own. */
    private static final int KEYS_MAX = 1 << 16;

    private final ClientLoop loop;
    private final Encoder encoder;
    private final MemcachedRequest request = new MemcachedRequest();
    private final NativeBuffer keyLine = NativeBuffer.permanent(MemcachedRequest.KEY_LINE_MAX);

    MemcachedDispatcher(ClientLoop loop) {
        this.loop = loop;
        this.encoder = new Encoder(loop.memory().pool());
    }

    /** Returns the request that the parser fills and {@link #dispatch} sends. */
    MemcachedRequest request() {
        return request;
    }

    boolean hasMemcachedServers() {
        return loop.placement().isMemcached();
    }

    /** Runs or forwards the request. Returns false if it must be repeated once the client's reason to wait has gone. */
    boolean dispatch(Client client, Outcome outcome) {
        if (client.queue().isOrderAtRisk()) {
            client.waitForAll();
            return false;
        }
        if (!client.state().isAuthenticated()) {
            authenticate(client, outcome);
            return true;
        }
        String error = request.error();
        if (outcome == Outcome.BAD_DATA) {
            error = "CLIENT_ERROR bad data chunk";
        }
        if (error != null) {
            say(client, error);
            return true;
        }
        if (loop.proxy().pause().holds(!request.isReading())) {
            client.waitForPause();
            return false;
        }
        if (!request.verb().hasKey()) {
            runHere(client);
            return true;
        }
        if (request.keyLength() == 0) {
            say(client, "END");
            return true;
        }
        if (!loop.dispatcher().hasRoom(client, group())) {
            return false;
        }
        if (outcome == Outcome.TOO_LARGE) {
            refuseLarge(client);
        } else if (request.verb().hasSeveralKeys() && request.hasNextKey()) {
            sendEachKey(client);
        } else {
            MemcachedReply reply = new MemcachedReply(1, request.noReply());
            if (hasMemcachedServers()) {
                MemcachedText.write(request, encoder);
                reply.quiet(request.verb().isMeta() && request.flags().has('q') ? request.verb() : null);
            } else {
                writeCall();
            }
            send(client, reply, isReading());
        }
        return true;
    }

    private void writeCall() {
        encoder.command(request.dataLength() < 0 ? 3 : 4)
                .word(request.isReading() ? "MEMCACHED_RO" : "MEMCACHED")
                .word(request.keyAddress(), request.keyLength())
                .word(request.lineAddress(), request.lineLength());
        if (request.dataLength() >= 0) {
            encoder.word(request.dataAddress(), request.dataLength());
        }
    }

    /**
     * Whether the request may run twice. On Torc's nodes "gets" may write: an entry gets its unique number when a
     * client first asks for it.
     */
    private boolean isReading() {
        return request.isReading() || hasMemcachedServers() && request.verb() == Verb.GETS;
    }

    private int group() {
        return loop.placement().group(request.keyAddress(), request.keyLength());
    }

    private void say(Client client, String line) {
        client.queue().answer(request.noReply() ? NOTHING : Answer.memcached(line));
    }

    private void send(Client client, Merge reply, boolean readOnly) {
        loop.warmUp().forget(client, request);
        int group = group();
        NodeAddress standIn = loop.placement().standIn(group, request.keyAddress(), request.keyLength());
        send(client, reply, readOnly, new MultiGet.Owner(group, standIn));
    }

    /** Sends the encoder's content. */
    private void send(Client client, Merge reply, boolean readOnly, MultiGet.Owner owner) {
        ClientRequest sent = new ClientRequest(client.queue());
        sent.group = owner.group();
        sent.standIn = owner.standIn();
        sent.readOnly = readOnly;
        sent.merge = reply;
        if (loop.hotKeys() != null && !readOnly) {
            sent.written = new int[] {WrittenKeys.hash(request.keyAddress(), request.keyLength())};
        }
        loop.dispatcher().send(client, sent, encoder);
    }

    private void sendEachKey(Client client) {
        int keys = 1;
        while (request.hasNextKey()) {
            request.nextKey();
            keys++;
        }
        request.firstKey();
        if (keys > KEYS_MAX) {
            say(client, "CLIENT_ERROR " + keys + " keys in one request (expected: up to " + KEYS_MAX + ")");
            return;
        }
        if (hasMemcachedServers() && (request.verb() == Verb.GET || request.verb() == Verb.GETS)) {
            sendToOwners(client);
            return;
        }
        MemcachedReply reply = new MemcachedReply(keys, false);
        for (int i = 0; i < keys; i++) {
            if (hasMemcachedServers()) {
                MemcachedText.write(request, encoder);
            } else {
                encoder.command(3)
                        .word(request.isReading() ? "MEMCACHED_RO" : "MEMCACHED")
                        .word(request.keyAddress(), request.keyLength())
                        .word(keyLine.address(), request.putLineOfKey(keyLine.address()));
            }
            send(client, reply, isReading());
            request.nextKey();
        }
    }

    private void sendToOwners(Client client) {
        List<MultiGet.Part> parts = MultiGet.split(request, loop.placement());
        MemcachedReply reply = new MemcachedReply(parts.size(), false);
        for (MultiGet.Part part : parts) {
            encoder.text(part.text());
            send(client, reply, true, part.owner());
        }
    }

    /** Refuses a value that is too large. The old value is deleted, since clients would take it for the new one. */
    private void refuseLarge(Client client) {
        if (request.verb() == Verb.SET || request.verb() == Verb.META_SET) {
            if (hasMemcachedServers()) {
                MemcachedText.writeDelete(request, encoder);
            } else {
                encoder.command(3)
                        .word("MEMCACHED")
                        .word(request.keyAddress(), request.keyLength())
                        .word(DELETE);
            }
            send(client, new MemcachedReply(1, true), false);
        }
        say(client, "SERVER_ERROR object too large for cache");
    }

    private void runHere(Client client) {
        switch (request.verb()) {
            case META_NOOP -> say(client, "MN");
            case VERSION -> say(client, "VERSION " + VERSION);
            case VERBOSITY -> say(client, "OK");
            case QUIT -> client.closeAfterReplies();
            case STATS ->
                say(
                        client,
                        "STAT pid " + ProcessHandle.current().pid() + "\r\nSTAT uptime "
                                + loop.proxy().uptimeSeconds() + "\r\nSTAT version " + VERSION
                                + "\r\nSTAT curr_connections " + loop.proxy().clients() + "\r\nEND");
            case FLUSH_ALL -> flush(client);
            default -> say(client, "ERROR");
        }
    }

    private void flush(Client client) {
        List<Shard> shards = loop.placement().shards();
        if (request.exptime() > 0 && !hasMemcachedServers() || shards.isEmpty()) {
            say(client, "SERVER_ERROR flush_all with a delay is not served by the proxy");
            return;
        }
        Merge reply = MemcachedReply.ofFlush(shards.size(), request.noReply());
        for (Shard shard : shards) {
            ClientRequest sent = new ClientRequest(client.queue());
            sent.group = shard.group();
            sent.merge = reply;
            if (hasMemcachedServers()) {
                MemcachedText.writeFlush(request, encoder);
            } else {
                encoder.command(2).word("FLUSHDB").word("ASYNC");
            }
            loop.dispatcher().send(client, sent, encoder);
        }
    }

    /** Logs a client in as memcached does: the value of the first "set" has user and password. */
    private void authenticate(Client client, Outcome outcome) {
        if (request.verb() == Verb.QUIT) {
            client.closeAfterReplies();
            return;
        }
        if (outcome != Outcome.REQUEST || request.verb() != Verb.SET || request.error() != null) {
            say(client, "CLIENT_ERROR unauthenticated");
            return;
        }
        String[] given =
                Memory.toLatin1(request.dataAddress(), request.dataLength()).split(" ", 2);
        Tenant tenant = loop.settings().tenants().get(given[0]);
        boolean right = given.length == 2
                && tenant != null
                && tenant.isRight(given[1])
                && client.state().enter(tenant);
        say(client, right ? "STORED" : "CLIENT_ERROR authentication failure");
    }
}
