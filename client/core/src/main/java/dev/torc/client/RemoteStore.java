package dev.torc.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.client.MultiFetch.Mode;
import dev.torc.client.error.ServerException;
import dev.torc.client.error.TorcException;
import dev.torc.client.error.UnavailableException;
import dev.torc.client.error.UnknownOutcomeException;
import dev.torc.client.error.ValueException;
import dev.torc.client.near.NearCache;
import dev.torc.client.near.NearCache.Read;
import dev.torc.client.node.Request;
import dev.torc.client.node.Result;
import dev.torc.client.node.Servers.Route;
import dev.torc.client.value.Envelope;
import dev.torc.client.value.ValueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The values of one cache in the servers. Converts keys and values to bytes, and builds the commands. Values that are
 * read go to the near cache.
 */
final class RemoteStore<K, V> {
    /** One of this number of reads goes to the primary, which knows when a value should be loaded again. */
    private static final int PRIMARY_READS = 16;

    private final TorcClient torc;
    private final CacheBuilder<K, V> options;
    private final ValueCodec<V> codec;
    private final Envelope envelope;
    private final String prefix;
    private final Times times;

    /** The tag that all values of this cache have. */
    private final String cacheTag;

    /**
     * Maximum number of keys in one call. Each call has its own time-out, so a large request still gets some values.
     */
    private static final int PIECE = 1_000;

    private final MultiFetch<V> multiFetch;

    final ValueReader<V> reader;

    final NearCache<V> near;

    final CodecFailures codecFailures;

    RemoteStore(TorcClient torc, CacheBuilder<K, V> options, Times times, Counters counters) {
        codecFailures = new CodecFailures(options.name, counters);
        this.torc = torc;
        this.options = options;
        this.times = times;
        codec = options.values;
        envelope = new Envelope(options.version, options.compressAbove);
        prefix = options.keyPrefix;
        cacheTag = "cache:" + options.name;
        near = torc.nearCaches.add(prefix, options.nearCache, options.onlyHotKeys);
        reader = new ValueReader<>(envelope, codec, codecFailures, times, near);
        multiFetch = new MultiFetch<>(torc, options, reader);
    }

    byte[] name(String key) {
        return (prefix + key).getBytes(UTF_8);
    }

    /** Returns the key for a name that {@link #name} has made. */
    String key(byte[] name) {
        return new String(name, UTF_8).substring(prefix.length());
    }

    // ---- reads

    /**
     * Reads a value, and asks for the permission to load it if it is missing or old.
     *
     * @throws TorcException if there is no reply, or an error
     */
    Fetched<V> fetch(String key) {
        byte[] name = name(key);
        Fetched<V> watched = watched(key, name, () -> fetchRequests(name, true));
        if (watched != null) {
            return watched;
        }
        if (triesReplica()) {
            Fetched<V> found = getAll(List.of(key)).get(0);
            if (found.isUsable()) {
                return found;
            }
        }
        return fetchAll(List.of(key)).get(0).get();
    }

    /** Decides whether a read that may load asks a replica first. */
    private boolean triesReplica() {
        return options.readFromReplicas
                && !(times.refreshes() && ThreadLocalRandom.current().nextInt(PRIMARY_READS) == 0);
    }

    /** Reads a value without loading it. If there is no server, the value counts as missing. */
    Fetched<V> get(String key) {
        byte[] name = name(key);
        Fetched<V> watched = null;
        try {
            watched = watched(key, name, () -> getRequests(name));
        } catch (UnknownOutcomeException e) {
            return reader.decode(null, false, null);
        }
        return watched != null ? watched : getAll(List.of(key)).get(0);
    }

    /**
     * Reads a key on the connection that reports changes, and keeps its value in the near cache. Returns null if the
     * key must be read in another way.
     */
    private @Nullable Fetched<V> watched(String key, byte[] name, Supplier<List<Request>> watching) {
        Read read = near.read(key, name);
        if (read != null) {
            List<Request> requests = watching.get();
            List<Result> results = observed(requests, 1, () -> torc.servers.callOver(read.route(), requests));
            ReadOutcome<V> outcome = keep(key, read, results, 0);
            return outcome == null ? null : outcome.get();
        }
        return null;
    }

    /**
     * Reads those keys like {@link #watched} whose values the near cache may keep, with one round trip to each shard.
     *
     * @param requests two requests for each key, the first one PTTL
     */
    private void watchedAll(List<Lookup<V>> lookups, Function<byte[], List<Request>> requests) {
        Map<Route, List<Request>> byRoute = new HashMap<>();
        for (Lookup<V> lookup : lookups) {
            if (lookup.near != null) {
                byRoute.computeIfAbsent(lookup.near.route(), route -> new ArrayList<>())
                        .addAll(requests.apply(lookup.name));
            }
        }
        if (byRoute.isEmpty()) {
            return;
        }
        List<Request> some = byRoute.values().iterator().next();
        Map<Route, List<Result>> results = observed(some, lookups.size(), () -> torc.servers.callOver(byRoute));
        Map<Route, Integer> at = new HashMap<>();
        for (Lookup<V> lookup : lookups) {
            Read read = lookup.near;
            if (read != null) {
                int from = at.merge(read.route(), 2, Integer::sum) - 2;
                lookup.outcome = keep(lookup.key, read, results.getOrDefault(read.route(), List.of()), from);
            }
        }
    }

    /**
     * Puts a value that was read into the near cache. Returns null if the server has refused the read on this
     * connection.
     */
    private @Nullable ReadOutcome<V> keep(String key, Read read, List<Result> results, int from) {
        TorcException failure = results.get(from + 1).failure();
        if (failure != null || results.get(from).failure() != null) {
            return Failures.isUnanswered(failure) ? new ReadOutcome<>(null, failure) : null;
        }
        Fetched<V> found = fetched(results, from);
        reader.keep(key, read, found, (Long) results.get(from).reply().get(0));
        return new ReadOutcome<>(found, null);
    }

    /** Reads many values like {@link #fetch}. */
    List<ReadOutcome<V>> fetchMany(List<String> keys) {
        return readMany(keys, Mode.FRESH, name -> fetchRequests(name, true), this::fetchAll);
    }

    /**
     * Reads a thousand keys at a time: by MFETCH, and then what is left by a pipeline of commands for single keys.
     *
     * @param watching makes the requests for one key whose value the near cache may keep
     * @param plain reads the other keys
     */
    private List<ReadOutcome<V>> readMany(
            List<String> keys,
            Mode mode,
            Function<byte[], List<Request>> watching,
            Function<List<String>, List<ReadOutcome<V>>> plain) {
        List<ReadOutcome<V>> outcomes = new ArrayList<>(keys.size());
        for (int from = 0; from < keys.size(); from += PIECE) {
            List<Lookup<V>> lookups = new ArrayList<>();
            for (String key : keys.subList(from, Math.min(keys.size(), from + PIECE))) {
                byte[] name = name(key);
                lookups.add(new Lookup<>(key, name, near.read(key, name)));
            }
            if (mode == Mode.FRESH && triesReplica()) {
                takeReplicaHits(lookups);
            }
            multiFetch.read(Lookup.open(lookups), mode);
            List<Lookup<V>> open = Lookup.open(lookups);
            watchedAll(open, watching);
            Iterator<ReadOutcome<V>> rest = plain.apply(
                            Lookup.open(open).stream().map(lookup -> lookup.key).toList())
                    .iterator();
            lookups.forEach(lookup -> outcomes.add(lookup.outcome == null ? rest.next() : lookup.outcome));
        }
        return outcomes;
    }

    /** Leaves misses open, because only a primary grants load leases, and also the keys for the near cache. */
    private void takeReplicaHits(List<Lookup<V>> lookups) {
        multiFetch.read(lookups.stream().filter(lookup -> lookup.near == null).toList(), Mode.ANY);
        for (Lookup<V> lookup : lookups) {
            Fetched<V> found = lookup.outcome == null ? null : lookup.outcome.found();
            if (found != null && !found.isUsable()) {
                lookup.outcome = null;
            }
        }
    }

    private List<ReadOutcome<V>> fetchAll(List<String> keys) {
        List<Request> requests = new ArrayList<>();
        keys.forEach(key -> requests.addAll(fetchRequests(name(key), times.keepsStale())));
        List<Result> results = callAll(requests, keys.size());
        int each = requests.size() / Math.max(1, keys.size());
        List<ReadOutcome<V>> outcomes = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            int from = i * each;
            TorcException failure = results.get(from + each - 1).failure();
            if (failure instanceof ServerException && !torc.lacksFetch && Failures.isUnknownCommand(failure)) {
                torc.lacksFetch = true;
                return fetchAll(keys);
            }
            outcomes.add(
                    failure == null
                            ? new ReadOutcome<>(fetched(results, from), null)
                            : new ReadOutcome<>(null, failure));
        }
        return outcomes;
    }

    private List<Request> fetchRequests(byte[] name, boolean withTime) {
        Request fetch = torc.hasLeases()
                ? Request.onKey("FETCH", name, "WAIT", 0, "LEASE", options.loadTimeout.toMillis())
                        .whenLate(reply -> giveBack(name, reply))
                : Request.onKey("GET", name);
        // The server only tracks keys of PTTL, because FETCH counts as a write.
        return withTime ? List.of(Request.onKey("PTTL", name), fetch) : List.of(fetch);
    }

    /**
     * Returns the permission to load if the reply to a FETCH comes after its caller has given up. Otherwise others
     * would wait for the value.
     */
    private void giveBack(byte[] name, List<Object> reply) {
        if (reply.size() > 1 && reply.get(1) instanceof byte[] token) {
            torc.inBackground(() -> torc.servers.callAll(List.of(Request.onKey("RELEASE", name, token))));
        }
    }

    /** @param from index of the first reply to {@link #fetchRequests} */
    private Fetched<V> fetched(List<Result> results, int from) {
        List<Object> reply = results.get(from).reply();
        boolean expired = false;
        if (reply.size() == 1 && reply.get(0) instanceof Long leftMs) {
            expired = times.isExpired(leftMs);
            reply = results.get(from + 1).reply();
        }
        byte[] bytes = (byte[]) reply.get(0);
        byte[] token = reply.size() > 1
                ? (byte[]) reply.get(1)
                : torc.hasLeases() ? null : bytes == null ? Fetched.FREE : null;
        return reader.decode(bytes, expired, token);
    }

    /** Reads values without loading any. If there is no server, they count as missing. */
    List<Fetched<V>> getMany(List<String> keys) {
        Function<List<String>, List<ReadOutcome<V>>> plain = some -> getAll(some).stream()
                .map(found -> new ReadOutcome<>(found, null))
                .toList();
        return readMany(keys, Mode.ANY, RemoteStore::getRequests, plain).stream()
                .map(outcome -> outcome.found() == null ? reader.decode(null, false, null) : outcome.found())
                .toList();
    }

    private static List<Request> getRequests(byte[] name) {
        return List.of(Request.onKey("PTTL", name), Request.onKey("GET", name));
    }

    private List<Fetched<V>> getAll(List<String> keys) {
        List<Request> requests = new ArrayList<>(2 * keys.size());
        for (String key : keys) {
            byte[] name = name(key);
            if (times.keepsStale()) {
                requests.add(read("PTTL", name));
            }
            requests.add(read("GET", name));
        }
        List<Result> results = callAll(requests, keys.size());
        int each = times.keepsStale() ? 2 : 1;
        List<Fetched<V>> found = new ArrayList<>(keys.size());
        for (int i = 0; i < results.size(); i += each) {
            Result get = results.get(i + each - 1);
            Result time = results.get(i);
            boolean expired = each == 2
                    && time.failure() == null
                    && times.isExpired((Long) time.reply().get(0));
            byte[] bytes = get.failure() == null ? (byte[]) get.reply().get(0) : null;
            found.add(reader.decode(bytes, expired, null));
        }
        return found;
    }

    private Request read(String command, byte[] name) {
        Request request = Request.onKey(command, name);
        return options.readFromReplicas ? request.fromReplica() : request;
    }

    // ---- writes

    /**
     * Returns a request that stores a value.
     *
     * @param condition options of SET: {@code LEASE token}, {@code NX} or {@code IFEQ value}
     * @throws ValueException if the codec cannot write the value
     */
    Request set(K key, String text, @Nullable V value, PutOptions put, Object... condition) {
        byte[] bytes = envelope.wrap(value == null ? null : encode(value));
        Request request = Request.onKey("SET", name(text), bytes).with(condition);
        if (!put.once()) {
            request.patient();
        }
        Duration lifetime = put.expireAfter() == null && options.expireAfterWrite == null && value != null
                ? options.expireEach.apply(key, value)
                : put.expireAfter();
        Long expiryMs = times.expiryMs(lifetime, value == null);
        if (put.keepExpiry()) {
            request.with("KEEPTTL");
        } else if (expiryMs != null) {
            request.with("PX", expiryMs);
        }
        if (!torc.hasLeases()) {
            return request;
        }
        Long freshMs = times.freshMs(expiryMs);
        if (freshMs != null && !put.keepExpiry()) {
            request.with("FRESH", freshMs);
        }
        Set<String> tags = new LinkedHashSet<>(put.tags());
        tags.add(cacheTag);
        if (value != null) {
            tags.addAll(options.tags.apply(key, value));
        }
        return request.with("TAGS", tags.size()).with(tags.toArray());
    }

    private byte[] encode(V value) {
        try {
            return codec.encode(value);
        } catch (RuntimeException e) {
            throw codecFailures.refused(value, e);
        }
    }

    /** Sends a request that changes a value. When this call returns, the near cache has dropped the old value. */
    List<Object> write(String key, Request request) {
        near.forget(key);
        try {
            return call(request);
        } finally {
            near.forget(key);
        }
    }

    /** Sends one request for each key like {@link #write}. Returns a result for each. */
    List<Result> writeAll(List<String> keys, List<Request> requests) {
        return writeInPieces(keys, requests::subList);
    }

    /** Deletes keys, as many with one command as the servers allow. Returns the commands' results. */
    List<Result> deleteAll(List<String> keys) {
        return writeInPieces(keys, (from, to) -> {
            List<byte[]> names = keys.subList(from, to).stream().map(this::name).toList();
            return torc.servers.together(names).stream()
                    .map(some -> Request.of("DEL").onKeys(some).patient())
                    .toList();
        });
    }

    /** @param requests makes the requests for the keys from one index to before another */
    private List<Result> writeInPieces(List<String> keys, BiFunction<Integer, Integer, List<Request>> requests) {
        keys.forEach(near::forget);
        try {
            List<Result> results = new ArrayList<>();
            for (int from = 0; from < keys.size(); from += PIECE) {
                int to = Math.min(keys.size(), from + PIECE);
                List<Result> some = callAll(requests.apply(from, to), to - from);
                results.addAll(some);
                if (some.stream().anyMatch(result -> Failures.isLost(result.failure()))) {
                    Result last = new Result(List.of(), new UnavailableException("not sent, as others failed before"));
                    results.addAll(Collections.nCopies(keys.size() - to, last));
                    break;
                }
            }
            return results;
        } finally {
            keys.forEach(near::forget);
        }
    }

    void invalidateAll() {
        near.forgetAll();
        torc.invalidateTag(options.name, cacheTag);
        near.forgetAll();
    }

    // ---- calls

    /** @throws TorcException if there is no reply, or an error */
    List<Object> call(Request request) {
        return torc.observed(options.name, request.command(), 1, () -> torc.servers.call(request));
    }

    private List<Result> callAll(List<Request> requests, int keys) {
        return requests.isEmpty() ? List.of() : observed(requests, keys, () -> torc.servers.callAll(requests));
    }

    private <T> T observed(List<Request> requests, int keys, Supplier<T> call) {
        return torc.observed(options.name, requests.get(requests.size() - 1).command(), keys, call);
    }

    /** Returns a pattern that matches the names of all keys. */
    String pattern() {
        return prefix.replaceAll("[*?\\[\\\\]", "\\\\$0") + "*";
    }
}
