package dev.torc.proxy.client;

import dev.torc.commands.feature.memcached.Statistics;
import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedParser.Outcome;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.protocol.memcached.Verb;
import dev.torc.proxy.memcached.Translator;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.tenant.Tenant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Decides what becomes of a request in memcached's protocol. The proxy answers those about the server or the
 * connection. Those about keys go through the {@link Translator} to their nodes. One object serves a loop.
 */
final class MemcachedDispatcher {
    private static final byte[] NOTHING = new byte[0];

    /** Most keys of one "get", since each may become a request of its own. */
    private static final int KEYS_MAX = 1 << 16;

    private final ClientLoop loop;
    private final MemcachedRequest request = new MemcachedRequest();
    private final Translator translator;

    MemcachedDispatcher(ClientLoop loop) {
        this.loop = loop;
        this.translator = new Translator(request, loop.memory().pool());
    }

    /** Returns the request that the parser fills and {@link #dispatch} sends. */
    MemcachedRequest request() {
        return request;
    }

    boolean hasMemcachedServers() {
        return loop.placement().isMemcached();
    }

    /** Runs or forwards the request. Returns false if it must be repeated once the client's reason to wait has gone. */
    boolean dispatch(MemcachedClient client, Outcome outcome) {
        boolean taken = attempt(client, outcome);
        client.forgetShardCheck();
        if (taken) {
            client.endAllKeys();
        }
        return taken;
    }

    private boolean attempt(MemcachedClient client, Outcome outcome) {
        if (client.queue().isOrderAtRisk() || client.queue().order().couldOvertake(request.isReading())) {
            client.waitForAll();
            return false;
        }
        if (loop.proxy().isIsolated()) {
            say(client, "SERVER_ERROR " + ProxyState.ISOLATED);
            client.closeAfterReplies();
            return true;
        }
        if (!client.state().isAuthenticated()) {
            return authenticate(client, outcome);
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
        if (request.verb() == Verb.FLUSH_ALL) {
            return flush(client);
        }
        if (request.verb() == Verb.STATS) {
            return stats(client);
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
            translator.sendKey(loop.placement(), client);
        }
        return true;
    }

    private int group() {
        return loop.placement().group(0, request.keyAddress(), request.keyLength());
    }

    private void say(MemcachedClient client, String line) {
        client.queue().answer(request.noReply() ? NOTHING : Answer.memcached(line));
    }

    private void sendEachKey(MemcachedClient client) {
        int keys = 1;
        while (request.hasNextKey()) {
            request.nextKey();
            keys++;
        }
        request.firstKey();
        if (keys > KEYS_MAX) {
            say(client, "CLIENT_ERROR " + keys + " keys in one request (expected: up to " + KEYS_MAX + ")");
        } else {
            translator.sendKeys(keys, loop.placement(), client);
        }
    }

    /** Refuses a value that is too large. The old value is deleted, since clients would take it for the new one. */
    private void refuseLarge(MemcachedClient client) {
        if (request.verb() == Verb.SET || request.verb() == Verb.META_SET) {
            translator.sendDelete(loop.placement(), client);
        }
        say(client, "SERVER_ERROR object too large for cache");
    }

    private void runHere(MemcachedClient client) {
        switch (request.verb()) {
            case META_NOOP -> say(client, "MN");
            case VERSION -> say(client, "VERSION " + Statistics.VERSION);
            case VERBOSITY -> say(client, "OK");
            case QUIT -> client.closeAfterReplies();
            default -> say(client, "ERROR");
        }
    }

    private boolean stats(MemcachedClient client) {
        MemcachedStats.Section section = MemcachedStats.Section.named(request.word(1));
        if (section == null) {
            say(client, "ERROR");
        } else if (hasMemcachedServers()) {
            say(client, new MemcachedStats(loop, Map.of()).text(section));
        } else if (client.mustWaitForAll()) {
            return false;
        } else {
            Consumer<byte[]> later = client.queue().answerLater();
            PrimariesInfo nodes = loop.primariesInfo();
            nodes.ask(() -> later.accept(
                    Answer.memcached(new MemcachedStats(loop, nodes.totals().asMemcachedStats()).text(section))));
        }
        return true;
    }

    private boolean flush(MemcachedClient client) {
        if (request.exptime() > 0 && !hasMemcachedServers()
                || loop.placement().shards().isEmpty()) {
            say(client, "SERVER_ERROR flush_all with a delay is not served by the proxy");
            return true;
        }
        ShardCheck.Result shards = client.hasBegunAllKeys() ? ShardCheck.Result.CONFIRMED : client.checkShards();
        if (shards == ShardCheck.Result.CONFIRMED && loop.placement().isCluster()) {
            return client.allKeys()
                    .advance(
                            false,
                            kept -> translator.sendFlush(loop.placement(), client, kept),
                            error -> say(client, "SERVER_ERROR " + error));
        }
        if (shards == ShardCheck.Result.CONFIRMED) {
            translator.sendFlush(loop.placement(), client, UnaryOperator.identity());
        } else if (shards == ShardCheck.Result.FAILED) {
            say(client, "SERVER_ERROR " + ShardCheck.FAILURE);
        }
        return shards != ShardCheck.Result.PENDING;
    }

    /** Logs a client in as memcached does: the value of the first "set" has user and password. */
    private boolean authenticate(MemcachedClient client, Outcome outcome) {
        if (request.verb() == Verb.QUIT) {
            client.closeAfterReplies();
            return true;
        }
        if (outcome != Outcome.REQUEST || request.verb() != Verb.SET || request.error() != null) {
            say(client, "CLIENT_ERROR unauthenticated");
            return true;
        }
        String[] given =
                Memory.toLatin1(request.dataAddress(), request.dataLength()).split(" ", 2);
        Tenant tenant = loop.settings().tenants().get(given[0]);
        if (given.length == 2 && tenant != null && !Logins.isReady(client, tenant, given[1])) {
            return false;
        }
        client.forgetUsers();
        boolean right = given.length == 2
                && tenant != null
                && Logins.admits(loop, tenant, given[1])
                && client.state().enter(tenant);
        say(client, right ? "STORED" : "CLIENT_ERROR authentication failure");
        return true;
    }
}
