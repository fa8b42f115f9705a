import static java.util.stream.Collectors.toMap;

import com.sun.management.OperatingSystemMXBean;
import dev.torc.client.Torc;
import io.lettuce.core.RedisClient;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.ClientSideCaching;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.redisson.Redisson;
import org.redisson.api.options.LocalCachedMapOptions;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;
import org.springframework.data.redis.serializer.RedisSerializer;

/** The Java part of bench/clients. Its arguments are a port, the milliseconds of a round, calls and clients. */
final class ClientBenchmark {
    private static final int THREADS = 4;
    private static final int ROUNDS = 5;
    private static final Duration WARM_UP_MAX = Duration.ofMinutes(1);

    /** The share of the time that the JIT compiler may take in the last round of a warm-up. */
    private static final double COMPILING_MAX = 0.03;

    private static final String VALUE = "v".repeat(100);
    private static final List<String> KEYS =
            IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();
    private static final Map<String, String> ENTRIES = KEYS.stream().collect(toMap(key -> "put" + key, _ -> VALUE));
    private static final AtomicLong NEW_KEYS = new AtomicLong(KEYS.size());

    private enum Call {
        NEAR_HIT,
        REMOTE_HIT,
        MISS,
        ALL_OF_1000,
        PUT_1000,
        REMOVE_1000;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private record Case(Call call, String client, UnaryOperator<String> get) {}

    private record Round(double callsASecond, double cpuMicros) {}

    private final List<Case> cases = new ArrayList<>();

    void main(String[] arguments) {
        // The clients' threads would keep the process alive.
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        String uri = "redis://127.0.0.1:" + arguments[0];
        long roundNanos = Long.parseLong(arguments[1]) * 1_000_000;
        List<String> chosen = List.of(arguments);
        Map<String, Consumer<String>> clients = Map.of(
                "Torc", this::addTorc,
                "Lettuce", this::addLettuce,
                "Redisson", this::addRedisson,
                "Spring", this::addSpring);
        chosen.stream().filter(clients::containsKey).forEach(client -> clients.get(client).accept(uri));
        System.out.println("| call | client | calls per second | client CPU µs per call |\n|---|---|---:|---:|");
        for (Call call : Call.values()) {
            if (chosen.contains(call.toString())) {
                compare(cases.stream().filter(one -> one.call == call).toList(), roundNanos);
            }
        }
        System.exit(0);
    }

    /** Prints each client's median round. The clients take turns, so a change of the machine's speed hits them all. */
    private static void compare(List<Case> rivals, long roundNanos) {
        warmUp(rivals, roundNanos);
        Map<Case, List<Round>> rounds = new LinkedHashMap<>();
        for (int i = 0; i < ROUNDS; i++) {
            rivals.forEach(one -> rounds.computeIfAbsent(one, _ -> new ArrayList<>()).add(run(one, roundNanos)));
        }
        rounds.forEach((one, all) -> {
            all.sort(Comparator.comparingDouble(Round::cpuMicros));
            Round median = all.get(ROUNDS / 2);
            String row = "| %s | %s | %,.0f | %.2f |%n";
            System.out.printf(Locale.ROOT, row, one.call, one.client, median.callsASecond, median.cpuMicros);
        });
    }

    /**
     * Runs the clients until the JIT compiler is nearly idle. Its time counts as the process's, and the clients share
     * much code. So after a fixed warm-up the first client would still pay for compiling that of all.
     */
    private static void warmUp(List<Case> rivals, long roundNanos) {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        long giveUpNanos = System.nanoTime() + WARM_UP_MAX.toNanos();
        double compiling;
        do {
            long compiledMs = compiler.getTotalCompilationTime();
            long start = System.nanoTime();
            rivals.forEach(one -> run(one, roundNanos));
            compiling = (compiler.getTotalCompilationTime() - compiledMs) * 1e6 / (System.nanoTime() - start);
        } while (compiling > COMPILING_MAX && System.nanoTime() < giveUpNanos);
        if (compiling > COMPILING_MAX) {
            System.err.println("The JIT compiler is still busy, so the next figures include its time.");
        }
    }

    /** @param loading reads a key from the server, and stores it if it is missing */
    private void add(String client, UnaryOperator<String> loading, UnaryOperator<String> all) {
        KEYS.forEach(loading::apply);
        cases.add(new Case(Call.REMOTE_HIT, client, loading));
        cases.add(new Case(Call.MISS, client, loading));
        cases.add(new Case(Call.ALL_OF_1000, client, all));
    }

    private void addWrite(Call call, String client, Runnable write) {
        cases.add(new Case(call, client, _ -> {
            write.run();
            return VALUE;
        }));
    }

    private void addTorc(String uri) {
        Torc torc = Torc.builder(uri).timeout(Duration.ofSeconds(10)).connect();
        var near = torc.cache("near", String.class).nearCache(2 * KEYS.size()).build(_ -> VALUE);
        var far = torc.cache("torc", String.class).build(_ -> VALUE);
        add("Torc", far::get, key -> far.getAll(KEYS).get(key));
        addWrite(Call.PUT_1000, "Torc", () -> far.putAll(ENTRIES));
        addWrite(Call.REMOVE_1000, "Torc", () -> far.invalidateAll(ENTRIES.keySet()));
        KEYS.forEach(near::get);
        cases.add(new Case(Call.NEAR_HIT, "Torc", near::get));
    }

    private void addLettuce(String uri) {
        RedisClient client = RedisClient.create(uri);
        var commands = client.connect().sync();
        String[] all = KEYS.toArray(String[]::new);
        UnaryOperator<String> loading = key -> orStore(commands.get(key), () -> commands.set(key, VALUE));
        add("Lettuce", loading, _ -> commands.mget(all).getLast().getValue());
        String[] written = ENTRIES.keySet().toArray(String[]::new);
        addWrite(Call.PUT_1000, "Lettuce", () -> commands.mset(ENTRIES));
        addWrite(Call.REMOVE_1000, "Lettuce", () -> commands.del(written));
        var near = ClientSideCaching.enable(
                CacheAccessor.forMap(new ConcurrentHashMap<>()), client.connect(), TrackingArgs.Builder.enabled());
        cases.add(new Case(Call.NEAR_HIT, "Lettuce, CacheFrontend", near::get));
    }

    private void addRedisson(String uri) {
        Config config = new Config().setCodec(StringCodec.INSTANCE);
        config.useSingleServer().setAddress(uri);
        var client = Redisson.create(config);
        var far = client.getLocalCachedMap(LocalCachedMapOptions.<String, String>name("far")
                .evictionPolicy(LocalCachedMapOptions.EvictionPolicy.LRU)
                .cacheSize(1));
        Set<String> all = Set.copyOf(KEYS);
        UnaryOperator<String> loading = key -> orStore(far.get(key), () -> far.fastPut(key, VALUE));
        add("Redisson, RLocalCachedMap", loading, key -> far.getAll(all).get(key));
        var near = client.getLocalCachedMap(LocalCachedMapOptions.<String, String>name("near"));
        KEYS.forEach(key -> near.fastPut(key, VALUE));
        cases.add(new Case(Call.NEAR_HIT, "Redisson, RLocalCachedMap", near::get));
    }

    /** Spring's cache has no near cache and no call for many keys, so its template reads those. */
    private void addSpring(String uri) {
        var connections = new LettuceConnectionFactory(LettuceConnectionFactory.createRedisConfiguration(uri));
        connections.start();
        var cache = RedisCacheManager.builder(connections)
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig()
                        .serializeValuesWith(SerializationPair.fromSerializer(RedisSerializer.string())))
                .build()
                .getCache("spring");
        var values = new StringRedisTemplate(connections).opsForValue();
        List<String> all = KEYS.stream().map(key -> "spring::" + key).toList();
        UnaryOperator<String> loading = key -> cache.get(key, () -> VALUE);
        add("Spring Data Redis", loading, _ -> values.multiGet(all).getLast());
    }

    private static String orStore(String found, Runnable store) {
        if (found != null) {
            return found;
        }
        store.run();
        return VALUE;
    }

    private static Round run(Case one, long nanos) {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long cpu = system.getProcessCpuTime();
        long start = System.nanoTime();
        List<CompletableFuture<Long>> threads = IntStream.range(0, THREADS)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> read(one, i * KEYS.size() / THREADS, start + nanos), Thread.ofPlatform()::start))
                .toList();
        long calls = threads.stream().mapToLong(CompletableFuture::join).sum();
        return new Round(calls * 1e9 / (System.nanoTime() - start), (system.getProcessCpuTime() - cpu) / 1e3 / calls);
    }

    /** Reads one key after the other until a time, and returns the number of calls. */
    private static long read(Case one, int first, long endNanos) {
        long calls = 0;
        int next = first;
        do {
            next = next + 1 == KEYS.size() ? 0 : next + 1;
            String key = one.call == Call.MISS ? Long.toString(NEW_KEYS.incrementAndGet()) : KEYS.get(next);
            if (!VALUE.equals(one.get.apply(key))) {
                throw new AssertionError(one.client + " has a wrong value for " + key);
            }
        } while (++calls % 16 != 0 || System.nanoTime() < endNanos); // the clock costs more than a near hit
        return calls;
    }
}
