package dev.torc.app.process;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Answers with a name's last known addresses while DNS fails or hangs, so that a DNS outage does not prevent a
 * failover. It replaces the JVM's resolver, and therefore covers ZooKeeper and the other libraries too.
 *
 * <p>The JVM's own option for stale names is not enough, because it still blocks a caller until DNS times out.
 */
public final class LastKnownAddresses implements InetAddressResolver {
    static final int NAMES_MAX = 4_096;

    private static final long PATIENCE_MS = 200;

    /** Registered in {@code META-INF/services}. */
    public static final class Provider extends InetAddressResolverProvider {
        @Override
        public InetAddressResolver get(Configuration configuration) {
            return new LastKnownAddresses(configuration.builtinResolver(), PATIENCE_MS);
        }

        @Override
        public String name() {
            return "last known addresses";
        }
    }

    private interface Query<T> {
        T ask() throws UnknownHostException;
    }

    private final InetAddressResolver system;
    private final long patienceMs;
    private final SequencedMap<String, Lookup<List<InetAddress>>> byName = new LinkedHashMap<>();
    private final SequencedMap<String, Lookup<String>> byAddress = new LinkedHashMap<>();

    /** @param patienceMs how long to wait for DNS before using an earlier answer */
    LastKnownAddresses(InetAddressResolver system, long patienceMs) {
        this.system = system;
        this.patienceMs = patienceMs;
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
        return lookupOf(host, byName, AddressFile::inherited)
                .answer(() -> system.lookupByName(host, policy).toList())
                .stream();
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
        return lookupOf(InetAddress.getByAddress(address).getHostAddress(), byAddress, _ -> Optional.empty())
                .answer(() -> system.lookupByAddress(address));
    }

    private synchronized <T> Lookup<T> lookupOf(
            String key, SequencedMap<String, Lookup<T>> recent, Function<String, Optional<T>> inherited) {
        Lookup<T> lookup = recent.computeIfAbsent(
                key, _ -> new Lookup<T>(key, inherited.apply(key).orElse(null)));
        recent.putLast(key, lookup);
        if (recent.size() > NAMES_MAX) {
            recent.pollFirstEntry();
        }
        return lookup;
    }

    /** One name or address. At most one query for it runs at a time, and only the first is awaited without a limit. */
    private final class Lookup<T> {
        private final String key;
        private @Nullable T known;
        private @Nullable String failure;

        /** Completes when callers should stop waiting for the running query. Null if none runs. */
        private @Nullable CompletableFuture<Boolean> running;

        Lookup(String key, @Nullable T known) {
            this.key = key;
            this.known = known;
        }

        T answer(Query<T> query) throws UnknownHostException {
            start(query).join();
            synchronized (this) {
                if (known == null) {
                    throw new UnknownHostException(failure);
                }
                return known;
            }
        }

        private synchronized CompletableFuture<Boolean> start(Query<T> query) {
            if (running == null) {
                CompletableFuture<Boolean> done = new CompletableFuture<>();
                Thread.ofPlatform().name("dns").daemon().start(() -> run(query, done));
                boolean isFirst = known == null && failure == null;
                running = isFirst ? done : done.completeOnTimeout(false, patienceMs, TimeUnit.MILLISECONDS);
            }
            return running;
        }

        private void run(Query<T> query, CompletableFuture<Boolean> done) {
            try {
                succeeded(query.ask());
            } catch (UnknownHostException | RuntimeException e) {
                failed(String.valueOf(e.getMessage()));
            } finally {
                done.complete(true);
            }
        }

        private synchronized void succeeded(T answer) {
            running = null;
            known = answer;
            failure = null;
        }

        private synchronized void failed(String reason) {
            running = null;
            if (known != null && failure == null) {
                LoggerFactory.getLogger(LastKnownAddresses.class)
                        .warn("Cannot resolve {}, so {} stays in use: {}", key, known, reason);
            }
            failure = reason;
        }
    }
}
