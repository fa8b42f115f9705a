package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Nightly;
import dev.torc.proxy.SimulatedTeller.Outcome;
import dev.torc.proxy.SimulatedTeller.Transfer;
import dev.torc.proxy.client.ClientLoop;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.client.ProxyState;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.session.NetworkMemory;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Cross-shard transactions through real proxies and real command layers, in virtual time. Primaries fail over and lose
 * unconfirmed changes, proxies pause or die, connections stall or break, and slots migrate.
 * {@code -Dtorc.proxy.seeds=N} runs more seeds.
 */
class TransactionSimulationTest {
    private static final int SEEDS = Integer.getInteger("torc.proxy.seeds", 200);
    private static final int FIRST_SEEDS = Math.min(SEEDS, 4);
    private static final int SHARDS = 3;
    private static final int RANGES = 16;
    private static final int STEPS = 10_000;
    private static final PageHeap PAGES = new PageHeap(4L << 30);

    @Test
    void transfersAreAtomicAndIsolatedAndNoKeyStaysReserved() {
        run(0, FIRST_SEEDS);
    }

    @Nightly
    @Test
    void theSameHoldsForMoreSeeds() {
        run(FIRST_SEEDS, SEEDS - FIRST_SEEDS);
    }

    private static void run(int skipped, int seeds) {
        long first = Long.getLong("torc.seed", 1) + skipped;
        List<Outcome> outcomes = new ArrayList<>();
        int audits = 0;
        for (long seed = first; seed < first + seeds; seed++) {
            try (Simulation simulation = new Simulation(seed)) {
                simulation.run();
                simulation.transfers.forEach(transfer -> outcomes.add(transfer.outcome));
                audits += simulation.audits;
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("replay with -Dtorc.seed=" + seed, e);
            }
        }
        if (seeds >= FIRST_SEEDS && seeds > 1) {
            assertThat(outcomes).contains(Outcome.values());
            assertThat(audits).isGreaterThan(seeds);
        }
    }

    private static final class Simulation implements AutoCloseable {
        final List<Transfer> transfers = new ArrayList<>();
        int audits;

        private final Random random;
        private final SimulatedPrimary[] primaries = new SimulatedPrimary[SHARDS];
        private final int[] terms = new int[SHARDS];
        private final int[] owners = new int[RANGES];
        private final List<Proxy> proxies = new ArrayList<>();
        private long nowMs = CommandFixture.START_MS;
        private long epoch;

        /** The range that is about to migrate, or -1. */
        private int leaving = -1;

        Simulation(long seed) {
            random = new Random(seed);
            IntStream.range(0, RANGES).forEach(range -> owners[range] = range % SHARDS);
            IntStream.range(0, SHARDS).forEach(shard -> start(shard, List.of()));
            proxies.add(new Proxy());
            proxies.add(new Proxy());
        }

        private final class Proxy {
            final NetworkMemory.Budget budget = new NetworkMemory.Budget(256L << 20);
            final List<SimulatedLoop.Socket> toNodes = new ArrayList<>();
            final SimulatedLoop loop =
                    new SimulatedLoop(random, (address, socket) -> connect(address.getPort(), socket));
            final ProxyState state = new ProxyState(
                    new ClientSettings(
                            Tenants.open(), 100, 0, 10_000, -1, new LinkSettings(null, null, false, 60_000, 60_000)),
                    () -> {});
            final List<SimulatedTeller> tellers = new ArrayList<>();
            final ClientLoop clients;
            long pausedUntilMs;

            Proxy() {
                state.placement(placement());
                clients = new ClientLoop(loop, state, new LoopMemory(PAGES, budget));
                for (int i = 0; i < 2; i++) {
                    SimulatedLoop.Socket socket = loop.accept("teller", opened -> clients.open(opened, false));
                    tellers.add(new SimulatedTeller(random, socket, transfers));
                }
            }

            private void connect(int port, SimulatedLoop.Socket socket) {
                if (port == portOf(port % SHARDS)) {
                    toNodes.add(socket);
                    primaries[port % SHARDS].accept(socket);
                } else {
                    socket.end();
                }
            }

            void step(boolean mayBegin) {
                if (nowMs < pausedUntilMs) {
                    return;
                }
                for (int i = 0; i < 8; i++) {
                    loop.step();
                }
                tellers.forEach(teller -> teller.step(mayBegin));
                if (random.nextInt(30) == 0 && !placement().equals(state.placement())) {
                    state.placement(placement());
                    clients.moveTo(placement());
                }
            }

            /** Closes all connections. Requests that it has sent may still arrive. */
            void stop() {
                tellers.forEach(teller -> audits += teller.audits());
                toNodes.forEach(SimulatedLoop.Socket::abandon);
            }
        }

        private int portOf(int shard) {
            return SHARDS * (terms[shard] + 1) + shard;
        }

        private ClusterPlacement placement() {
            int width = Slots.COUNT / RANGES;
            return ClusterPlacement.of(IntStream.range(0, RANGES)
                    .mapToObj(range -> new ClusterPlacement.Range(
                            range * width,
                            (range + 1) * width - 1,
                            NodeAddress.of("127.0.0.1", portOf(owners[range])),
                            List.of()))
                    .toList());
        }

        private ClusterView view(int of) {
            List<ClusterView.Shard> shards = IntStream.range(0, SHARDS)
                    .mapToObj(shard -> new ClusterView.Shard(
                            "s" + shard,
                            terms[shard],
                            new ClusterView.Node("n" + portOf(shard), "127.0.0.1", "", portOf(shard), 0, "", false),
                            List.of(),
                            true))
                    .toList();
            short[] bySlot = new short[Slots.COUNT];
            IntStream.range(0, Slots.COUNT).forEach(slot -> bySlot[slot] = (short) owners[rangeOf(slot)]);
            return new ClusterView(epoch, shards.get(of).primary(), shards, List.of(), bySlot);
        }

        private static int rangeOf(int slot) {
            return slot * RANGES / Slots.COUNT;
        }

        private static int rangeOf(String key) {
            return rangeOf(Slots.of(key.getBytes(StandardCharsets.ISO_8859_1)));
        }

        private void start(int shard, List<List<byte[]>> journal) {
            primaries[shard] = new SimulatedPrimary(random, nowMs, view(shard), journal, (_, to, words) -> {
                int port = to.primary().port();
                return port == portOf(port % SHARDS)
                        ? primaries[port % SHARDS].ask(words)
                        : CompletableFuture.failedFuture(new IOException("connection refused"));
            });
        }

        void run() {
            for (int i = 0; i < STEPS; i++) {
                injectFault();
                step(true);
            }
            for (int i = 0; !hasSettled(); i++) {
                assertThat(i).as("steps until all transactions have finished").isLessThan(STEPS);
                step(false);
            }
            checkAccounts();
            proxies.forEach(proxy -> proxy.tellers.forEach(SimulatedTeller::disconnect));
            for (Proxy proxy : proxies) {
                proxy.toNodes.forEach(SimulatedLoop.Socket::end);
                IntStream.range(0, 10_000).forEach(_ -> proxy.loop.step());
                proxy.toNodes.forEach(SimulatedLoop.Socket::end);
                IntStream.range(0, 1_000).forEach(_ -> proxy.loop.step());
                assertThat(proxy.budget.used()).as("the proxy's memory").isZero();
                proxy.stop();
            }
        }

        private boolean hasSettled() {
            return leaving < 0
                    && List.of(primaries).stream().noneMatch(SimulatedPrimary::hasOpenTransactions)
                    && proxies.stream().flatMap(proxy -> proxy.tellers.stream()).allMatch(SimulatedTeller::isIdle);
        }

        private void step(boolean mayBegin) {
            long elapsedMs = 4;
            nowMs += elapsedMs;
            proxies.forEach(proxy -> proxy.step(mayBegin));
            List.of(primaries).forEach(primary -> primary.step(elapsedMs));
            if (random.nextInt(30) == 0) {
                int shard = random.nextInt(SHARDS);
                primaries[shard].show(view(shard));
            }
            if (leaving >= 0 && primaries[owners[leaving]].reservations().close(() -> {})) {
                migrate();
            }
        }

        private void injectFault() {
            int shard = random.nextInt(SHARDS);
            int proxy = random.nextInt(proxies.size());
            switch (random.nextInt(2_000)) {
                case 0, 1 -> failOver(shard);
                case 2 -> proxies.set(proxy, new Proxy()).stop();
                case 3 -> proxies.get(proxy).pausedUntilMs = nowMs + random.nextInt(4_000);
                case 4, 5, 6 -> primaries[shard].stallConnection(random.nextInt(4_000));
                case 7, 8, 9, 10 -> primaries[shard].breakConnection();
                case 11 -> primaries[shard].stallReplica(random.nextInt(3_000));
                case 12, 13, 14 -> leaving = leaving < 0 ? random.nextInt(RANGES) : leaving;
                default -> {}
            }
        }

        private void failOver(int shard) {
            List<List<byte[]>> journal = primaries[shard].replicatedJournal();
            primaries[shard].close();
            terms[shard]++;
            epoch++;
            start(shard, journal);
        }

        /** The source keeps its copies, as it does for a while after a real migration. */
        private void migrate() {
            int range = leaving;
            int from = owners[range];
            int to = (from + 1 + random.nextInt(SHARDS - 1)) % SHARDS;
            leaving = -1;
            List<String> keys = SimulatedTeller.ACCOUNTS.stream()
                    .filter(account -> rangeOf(account) == range)
                    .toList();
            List<String> dumps =
                    keys.stream().map(key -> primaries[from].run("DUMP", key)).toList();
            owners[range] = to;
            epoch++;
            primaries[from].show(view(from));
            primaries[to].show(view(to));
            for (int i = 0; i < keys.size(); i++) {
                String dump = dumps.get(i);
                if (!dump.equals("$-1\r\n")) {
                    String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
                    assertThat(primaries[to].run("RESTORE", keys.get(i), "0", payload, "REPLACE"))
                            .isEqualTo("+OK\r\n");
                }
            }
            primaries[from].replicateAll();
            primaries[to].replicateAll();
            primaries[from].reservations().reopen();
        }

        private String read(String account, String field) {
            return primaries[owners[rangeOf(account)]].run("HGET", account, field);
        }

        private void checkAccounts() {
            assertThat(SimulatedTeller.ACCOUNTS.stream()
                            .mapToLong(account -> SimulatedTeller.sumOf(read(account, "balance")))
                            .sum())
                    .as("all balances")
                    .isZero();
            for (Transfer transfer : transfers) {
                List<Long> counts = transfer.accounts.stream()
                        .map(account -> SimulatedTeller.sumOf(read(account, transfer.id)))
                        .toList();
                long expected = switch (transfer.outcome) {
                    case DONE -> 1;
                    case NOT_DONE -> 0;
                    case UNKNOWN -> Math.min(1, counts.getFirst());
                };
                assertThat(counts).as("%s, %s", transfer.id, transfer.outcome).containsOnly(expected);
            }
        }

        @Override
        public void close() {
            List.of(primaries).forEach(SimulatedPrimary::close);
        }
    }
}
