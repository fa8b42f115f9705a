package dev.torc.acceptance.failover;

import static dev.torc.acceptance.failover.SearchModel.words;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.failover.SearchModel.Search;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the searches of a cluster with a {@link SearchModel}, through each node and through a proxy, while slots
 * move and primaries change. A reply is right, or an error that says why there is none. {@code -Dtorc.rounds=N} plays
 * more moves and failovers.
 */
@Large
@Timeout(900)
@SuppressWarnings("NullAway.Init")
class SearchFaultsTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int ROUNDS = Integer.getInteger("torc.rounds", 2);
    private static final int TIMEOUT_MS = 120_000;
    private static final int STEPS_LEAST = 60;

    /** How the errors begin that a search may get while the cluster changes. */
    private static final String STATED = "(CLUSTERDOWN|LOADING|Timeout limit|.* is being built).*";

    private static final Random RANDOM = new Random(SEED);
    private static final Map<Integer, RespConnection> OPEN = new HashMap<>();
    private static final SearchModel MODEL = new SearchModel(RANDOM, SearchFaultsTest::write);

    private static TestCluster cluster;
    private static ProxyServer proxy;

    /** The ports of all nodes, and of the proxy. */
    private static List<Integer> ports;

    private final List<String> errors = new ArrayList<>();
    private int right;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        cluster = TestCluster.calm(home, 2, 1, "--search-timeout", "10000");
        LinkSettings links = new LinkSettings(null, null, false, 30_000, 60_000);
        ClientSettings clients = new ClientSettings(Tenants.open(), 100, 0, 60_000, -1, links);
        proxy = new ProxyServer(
                "test",
                new ProxySettings(TestCluster.HOST, -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                listener -> new WatchedManagers(
                        CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener));
        ports = new ArrayList<>(cluster.clientPorts());
        ports.add(proxy.port());
        write(SearchModel.CREATE);
        IntStream.range(0, SearchModel.KEYS).forEach(i -> MODEL.store("doc:" + i));
    }

    @AfterAll
    static void stop() {
        OPEN.values().forEach(RespConnection::close);
        proxy.close();
        cluster.close();
    }

    /** Returns {@link RespReply#END} if the port does not serve. */
    private static RespReply call(int port, List<String> words) {
        try {
            if (!OPEN.containsKey(port)) {
                OPEN.put(port, new RespConnection(TestCluster.HOST, port, TIMEOUT_MS));
            }
            RespReply reply = OPEN.get(port).callAll(List.of(words)).getFirst();
            if (reply.kind() == RespReply.CLOSED) {
                OPEN.remove(port).close();
            }
            return reply;
        } catch (IOException _) {
            return RespReply.END;
        }
    }

    private static RespReply write(List<String> words) {
        RespReply reply = call(proxy.port(), words);
        for (int i = 0; i < 10 && reply.isError() && reply.text().matches("(UNCERTAIN|PARTIAL) .*"); i++) {
            reply = call(proxy.port(), words);
        }
        assertThat(reply.kind()).as("%s: %s", words.getFirst(), reply).isIn('+', ':');
        return reply;
    }

    private void check(int port, Search search) {
        RespReply reply = call(port, search.words());
        if (reply.isError() || reply.kind() == RespReply.CLOSED) {
            assertThat(reply.isError() ? reply.text() : "CLUSTERDOWN here").matches(STATED);
            errors.add(reply.toString());
            return;
        }
        try {
            search.check().accept(reply);
            right++;
        } catch (AssertionError e) {
            throw new AssertionError("seed " + SEED + ", port " + port + " of " + ports + ": " + search.words(), e);
        }
    }

    /** Searches until another thread has changed the cluster, and then once more everywhere. */
    private void searchDuring(boolean writes, Callable<?> change) throws Exception {
        FutureTask<?> changing = new FutureTask<>(change);
        Thread.ofPlatform().start(changing);
        for (int i = 0; i < STEPS_LEAST || !changing.isDone(); i++) {
            if (writes) {
                MODEL.change();
            }
            check(ports.get(RANDOM.nextInt(ports.size())), MODEL.search());
        }
        changing.get();
        assertThat(errors).as("errors beside %d right replies", right).hasSizeLessThan(right);
        int before = errors.size();
        ports.forEach(port -> {
            call(port, List.of("PING")); // notices a connection that has ended
            check(port, MODEL.all());
        });
        assertThat(errors).as("the cluster is at rest").hasSize(before);
    }

    @Nightly
    @Test
    void noEntryIsMissedOrDoubledWhileSlotsMove() throws Exception {
        searchDuring(true, () -> {
            for (int i = 0; i < 2 * ROUNDS; i++) {
                cluster.move(i % 2, 1 - i % 2, 3_000);
                cluster.awaitBalance();
            }
            return null;
        });
    }

    @Nightly
    @Test
    void aNewPrimaryFindsEachAcknowledgedWrite() throws Exception {
        searchDuring(true, () -> {
            for (int i = 0; i < ROUNDS; i++) {
                cluster.failOver(i % 2);
                cluster.awaitComplete();
            }
            return null;
        });
    }

    /** Nothing is written meanwhile, because a killed primary may take writes with it. */
    @Nightly
    @Test
    void aKilledPrimaryNeverShortensAList() throws Exception {
        cluster.awaitEqualData();
        int primary = cluster.primary();
        searchDuring(false, () -> {
            cluster.node(primary).kill();
            TestCluster.await("a new primary").ignoreExceptions().until(() -> cluster.primary() != primary);
            cluster.startNode(primary);
            cluster.awaitComplete();
            return null;
        });
    }

    @Nightly
    @Test
    void evictedEntriesAreNotFound() throws Exception {
        int port = ports.get(cluster.primary());
        int before = MODEL.size();
        String used = call(port, words("INFO memory")).text().replaceAll("(?s).*\\nused_memory:(\\d+).*", "$1");
        call(port, words("CONFIG SET maxmemory-policy allkeys-random maxmemory " + used));
        for (int i = 0; MODEL.size() > before - 10; i++) {
            for (int j = 0; j < 20; j++) {
                call(
                        proxy.port(),
                        List.of("SET", "filler:" + i + ":" + j, CachedRecords.noise(1_000, 20 * i + j), "EX", "600"));
            }
            call(port, words("CONFIG SET maxmemory 100mb"));
            MODEL.forgetEvicted();
            call(port, words("CONFIG SET maxmemory " + (MODEL.size() > before - 10 ? used : "100mb")));
        }
        searchDuring(true, () -> null);
    }

    @Test
    void aSearchInATransactionIsRefusedWhenItIsQueued() {
        for (int port : ports) {
            call(port, List.of("MULTI"));
            call(port, MODEL.all().words());
            assertThat(call(port, List.of("EXEC")).text()).startsWith("EXECABORT");
        }
    }

    @Test
    void dropIndexDeletesOnAllShards() {
        write(words("FT.CREATE brief PREFIX 1 brief: SCHEMA n NUMERIC"));
        List<String> keys = IntStream.range(0, 30).mapToObj(i -> "brief:" + i).toList();
        keys.forEach(key -> write(List.of("HSET", key, "n", "1")));
        write(words("FT.DROPINDEX brief DD"));

        assertThat(keys).allMatch(key -> write(List.of("EXISTS", key)).text().equals("0"));
        assertThat(ports)
                .allMatch(port -> call(port, words("FT.SEARCH brief *")).text().contains("no such index"));
    }

    @Test
    void theProxyActsAsItsClientsUserInResp3() throws IOException {
        RespReply created = call(ports.getFirst(), words("ACL SETUSER seven on >pw ~doc:7* +@all"));
        assertThat(created.text()).isEqualTo("OK");
        try (RespConnection client = new RespConnection(TestCluster.HOST, proxy.port(), TIMEOUT_MS)) {
            assertThat(client.expect("HELLO", "3", "AUTH", "seven", "pw")
                            .get("modules")
                            .toString())
                    .contains("search");
            assertThat(client.expect("MODULE", "LIST").toString()).contains("search");
            assertThat(client.expect("INFO", "modules").text()).contains("name=search");
            List<String> all = SearchModel.keys(call(proxy.port(), MODEL.all().words()));

            RespReply found = client.callAll(List.of(MODEL.all().words())).getFirst();
            assertThat(found.get("results").items().stream()
                            .map(each -> each.get("id").text()))
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(
                            all.stream().filter(key -> key.startsWith("doc:7")).toList());
            assertThat(client.call("FT.DROPINDEX", "docs", "DD").text()).startsWith("NOPERM");
        }
    }
}
