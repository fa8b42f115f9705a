package dev.torc.server.session;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.execution.Dispatcher;
import dev.torc.commands.feature.memcached.CacheDump;
import dev.torc.commands.feature.memcached.MemcachedState;
import dev.torc.commands.feature.memcached.MemcachedState.Counter;
import dev.torc.commands.feature.memcached.Statistics;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.users.Users;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.memcached.MemcachedParser.Outcome;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.protocol.memcached.Verb;
import dev.torc.protocol.reply.Output;
import dev.torc.store.ReadAhead;
import dev.torc.store.hashing.Hasher;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs memcached's requests on one event loop. Each key of a request becomes one call of the command MEMCACHED, so that
 * slots, replication, the journal, memory limits and key-space events work as for other commands. Requests about server
 * or connection are answered here.
 */
final class MemcachedRunner {
    private static final byte[] END = line("END");
    private static final int ARGUMENTS = 4;
    private static final int MEMORY_LEAST_MB = 8;
    private static final NativeBuffer WRITING = text("memcached");
    private static final NativeBuffer READING = text("memcached_ro");
    private static final NativeBuffer FLUSHING = text("flushdb");
    private static final NativeBuffer LISTING = text("keys");
    private static final NativeBuffer ASYNCHRONOUSLY = text("async");
    private static final NativeBuffer CONFIGURING = text("config");
    private static final NativeBuffer SETTING = text("set");
    private static final NativeBuffer DELETE = text("delete key");

    private final ServerState server;
    private final Call call;
    private final Dispatcher dispatcher;
    private final CommandStats stats;
    private final Hasher hasher;
    private final ReadAhead ahead;
    private final MemcachedState state;
    private final MemcachedRequest request = new MemcachedRequest();
    private final @Nullable CommandSpec writing;
    private final @Nullable CommandSpec reading;
    private final @Nullable CommandSpec flushing;
    private final @Nullable CommandSpec listing;
    private final long[] addresses = new long[ARGUMENTS];
    private final int[] lengths = new int[ARGUMENTS];
    private final NativeBuffer keyLine = NativeBuffer.permanent(MemcachedRequest.KEY_LINE_MAX);

    private @Nullable Client client;
    private long nowMs;
    private long startNs;
    private int unansweredKey;
    private boolean isOnSeveralKeys;

    MemcachedRunner(ServerState server, Call call, Dispatcher dispatcher, CommandStats stats) {
        this.server = server;
        this.call = call;
        this.dispatcher = dispatcher;
        this.stats = stats;
        this.hasher = server.keyspace().hasher();
        this.ahead = new ReadAhead(server.keyspace());
        this.state = MemcachedState.of(server);
        this.writing = server.commands().table().own("memcached");
        this.reading = server.commands().table().own("memcached_ro");
        this.flushing = unrenamed("flushdb");
        this.listing = unrenamed("keys");
    }

    /** Returns a command, or null if {@code rename-command} has removed it or given it a secret name. */
    private @Nullable CommandSpec unrenamed(String name) {
        CommandSpec spec = server.commands().table().lookup(name);
        return spec != null && spec.name().equals(name) ? spec : null;
    }

    private static NativeBuffer text(String ascii) {
        byte[] bytes = ascii.getBytes(StandardCharsets.US_ASCII);
        return NativeBuffer.permanent(bytes.length).put(0, bytes);
    }

    private static byte[] line(String text) {
        return (text + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the request that the parser fills and {@link #run} runs. */
    MemcachedRequest request() {
        return request;
    }

    /** Begins the requests of one read. */
    void begin(Client of, long arrivedNs, long atMs) {
        client = of;
        nowMs = atMs;
        startNs = server.nanoTime();
        stats.beginBatch(startNs - arrivedNs);
        state.flushIfDue(server, atMs);
    }

    void end(int ran, long arrivedNs) {
        long endNs = server.nanoTime();
        stats.endBatch(endNs - startNs);
        stats.traffic().served(arrivedNs, startNs, endNs);
        if (stats.timesFlush()) {
            stats.flushBegins(endNs);
        }
        if (ran == 1) {
            dispatcher.ranAlone(endNs - startNs);
        }
    }

    private Client client() {
        return Objects.requireNonNull(client);
    }

    private Output output() {
        return call.reply().output();
    }

    private void reply(String text) {
        if (!request.noReply()) {
            byte[] bytes = line(text);
            output().write(bytes, 0, bytes.length);
        }
    }

    /** Whether the running request has more than one key. */
    boolean isOnSeveralKeys() {
        return isOnSeveralKeys;
    }

    /** Returns the offset of the key with which the last request must go on; 0 for its beginning. */
    int unansweredKey() {
        return unansweredKey;
    }

    /**
     * Runs the request. Returns false if it must come again, because the client is postponed or its turn is over.
     *
     * @param fromKey {@link #unansweredKey} after the client's last request
     */
    boolean run(Outcome outcome, int fromKey) {
        unansweredKey = 0;
        isOnSeveralKeys = false;
        if (!client().authenticated() && !Users.of(server).gate().isOpen()) {
            String unknown = Users.of(server).gate().hold(client());
            if (client().postponed()) {
                return false;
            }
            reply("SERVER_ERROR " + unknown);
            return true;
        }
        if (!client().authenticated() && server.requiresPassword()) {
            authenticate(outcome);
            return true;
        }
        String error = request.error();
        if (outcome == Outcome.TOO_LARGE) {
            return refuseLarge();
        }
        if (outcome == Outcome.BAD_DATA) {
            reply("CLIENT_ERROR bad data chunk");
        } else if (error != null) {
            reply(error);
        } else if (!request.verb().hasKey()) {
            return runOnServer();
        } else if (request.verb().hasSeveralKeys() && request.keyLength() == 0) {
            reply("END");
        } else if (request.verb().hasSeveralKeys() && request.hasNextKey()) {
            return runOnKeys(fromKey);
        } else {
            return runOnKey(request.lineAddress(), request.lineLength());
        }
        return true;
    }

    // ---- keys

    private boolean runOnKey(long line, int lineLength) {
        long begin = output().mark();
        boolean ran = runOnKey(request.isReading(), line, lineLength, request.dataLength() >= 0);
        if (request.noReply()) {
            output().truncate(begin); // the client wants no errors either
        }
        return ran;
    }

    /** Calls the command for the request's current key. Returns false if the client is postponed. */
    private boolean runOnKey(boolean reads, long line, int lineLength, boolean withData) {
        argument(0, reads ? READING : WRITING);
        argument(1, request.keyAddress(), request.keyLength());
        argument(2, line, lineLength);
        argument(3, request.dataAddress(), request.dataLength());
        call.arguments(addresses, lengths, 0, withData ? ARGUMENTS : ARGUMENTS - 1);
        long hash = hasher.hash(request.keyAddress(), request.keyLength());
        dispatcher.run(client(), reads ? reading : writing, hash, nowMs);
        return !client().postponed();
    }

    private void argument(int i, NativeBuffer word) {
        argument(i, word.address(), (int) word.size());
    }

    private void argument(int i, long address, int length) {
        addresses[i] = address;
        lengths[i] = length;
    }

    /**
     * Runs a request with several keys. Each key is a call whose answer ends with END; only the last END is kept. Large
     * replies take several turns, so that a client that reads slowly does not need memory for all values at once.
     */
    private boolean runOnKeys(int fromKey) {
        isOnSeveralKeys = true;
        if (fromKey == 0) {
            readKeysAhead();
        } else {
            request.seekKey(fromKey);
        }
        long begin = output().mark();
        long errors = stats.errorsSoFar();
        while (output().mark() - begin < Session.TURN_REPLY_BYTES
                && runOnKey(keyLine.address(), request.putLineOfKey(keyLine.address()))) {
            boolean failed = stats.errorsSoFar() != errors;
            if (failed || !request.hasNextKey() || output().discarding()) {
                return true;
            }
            request.nextKey();
            output().truncate(output().mark() - END.length);
        }
        unansweredKey = request.keyOffset();
        return false;
    }

    private void readKeysAhead() {
        do {
            ahead.add(MemcachedState.DATABASE, hasher.hash(request.keyAddress(), request.keyLength()));
        } while (request.nextKey());
        ahead.run();
        request.firstKey();
    }

    /** Answers that a value is too large to store, and deletes the old value, which must not be taken for it. */
    private boolean refuseLarge() {
        state.count(Counter.STORE_TOO_LARGE);
        boolean replaces = request.verb() == Verb.SET || request.verb() == Verb.META_SET;
        if (replaces && request.error() == null) {
            long begin = output().mark();
            boolean ran = runOnKey(false, DELETE.address(), (int) DELETE.size(), false);
            output().truncate(begin);
            if (!ran) {
                return false;
            }
        }
        reply("SERVER_ERROR object too large for cache");
        return true;
    }

    // ---- server and connection

    private boolean runOnServer() {
        switch (request.verb()) {
            case META_NOOP -> reply("MN");
            case VERSION -> reply("VERSION " + Statistics.VERSION);
            case VERBOSITY -> reply("OK");
            case CACHE_MEMLIMIT -> limitMemory(request.number());
            case SHUTDOWN -> reply("ERROR: shutdown not enabled");
            case QUIT -> client().closeAfterReply(true);
            case STATS -> {
                byte[] text = statistics().getBytes(StandardCharsets.ISO_8859_1);
                output().write(text, 0, text.length);
            }
            case FLUSH_ALL -> {
                return flush();
            }
            default -> reply("ERROR");
        }
        return true;
    }

    private String statistics() {
        if (!request.word(1).equals("cachedump")) {
            return Statistics.of(server, request.word(1));
        }
        argument(0, LISTING);
        call.arguments(addresses, lengths, 0, 1);
        if (!dispatcher.permits(client(), listing, nowMs)
                || server.persistence().loading() != null) {
            return "CLIENT_ERROR stats cachedump not allowed\r\n";
        }
        return CacheDump.of(server.keyspace(), request.word(2), request.word(3), nowMs);
    }

    private void limitMemory(long megabytes) {
        argument(0, CONFIGURING);
        argument(1, SETTING);
        call.arguments(addresses, lengths, 0, 2);
        if (!dispatcher.permits(client(), dispatcher.resolve(), nowMs)) {
            reply("SERVER_ERROR CONFIG SET is not allowed");
            return;
        }
        if (megabytes < MEMORY_LEAST_MB) {
            reply("MEMLIMIT_TOO_SMALL cannot set maxbytes to less than " + MEMORY_LEAST_MB + "m");
            return;
        }
        String error = server.settings()
                .set(
                        List.of("maxmemory", megabytes + "mb"),
                        client().connection().isLocal());
        reply(error == null ? "OK" : "SERVER_ERROR " + error);
    }

    private boolean flush() {
        state.count(Counter.CMD_FLUSH);
        argument(0, FLUSHING);
        argument(1, ASYNCHRONOUSLY);
        call.arguments(addresses, lengths, 0, 2);
        // Without the right to flush, the command below says so.
        if (request.exptime() > 0 && dispatcher.permits(client(), flushing, nowMs)) {
            state.flushAt(MemcachedState.timeMs(request.exptime(), nowMs));
            reply("OK");
            return true;
        }
        long begin = output().mark();
        long errors = stats.errorsSoFar();
        dispatcher.run(client(), flushing, 0, nowMs);
        if (client().postponed()) {
            return false;
        }
        if (stats.errorsSoFar() == errors) {
            state.flushed();
            output().truncate(begin);
            reply("OK");
        }
        return true;
    }

    /** Logs a client in as memcached's text protocol does: the first "set" has user and password as its value. */
    private void authenticate(Outcome outcome) {
        if (request.verb() == Verb.QUIT) {
            client().closeAfterReply(true);
            return;
        }
        if (outcome != Outcome.REQUEST || request.verb() != Verb.SET || request.error() != null) {
            reply("CLIENT_ERROR unauthenticated");
            return;
        }
        state.count(Counter.AUTH_CMDS);
        byte[] given = Memory.toArray(request.dataAddress(), request.dataLength());
        String text = new String(given, StandardCharsets.ISO_8859_1);
        int blank = text.indexOf(' ');
        Users.LogIn result = blank < 0
                ? Users.LogIn.WRONG
                : Users.of(server)
                        .logIn(
                                client(),
                                text.substring(0, blank),
                                text.substring(blank + 1).getBytes(StandardCharsets.ISO_8859_1));
        if (result == Users.LogIn.DONE) {
            reply("STORED");
        } else if (result == Users.LogIn.TOO_MANY) {
            reply("CLIENT_ERROR this user has reached its connection limit");
        } else {
            state.count(Counter.AUTH_ERRORS);
            reply("CLIENT_ERROR authentication failure");
        }
    }
}
