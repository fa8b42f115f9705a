package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.feature.search.SearchState;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.slots.LeavingSlots.Stage;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search at each step of a slot move, and beside shards that are slow, silent, deposed or of another opinion. */
@Large
@SuppressWarnings("NullAway.Init")
class SearchOfAllShardsTest {
    private static final SlotSet UPPER = SlotSet.range(Slots.COUNT / 2, Slots.COUNT - 1);
    private static final SlotSet MOVING = SlotSet.range(0, Slots.COUNT / 4);
    private static final List<String> KEYS =
            IntStream.range(0, 40).mapToObj(i -> "doc:" + i).toList();
    private static final String CREATE = "FT.CREATE i PREFIX 1 doc: SCHEMA n NUMERIC";
    private static final String ALL = "FT.SEARCH i * NOCONTENT LIMIT 0 100";

    /** For a search that cannot succeed. */
    private static final String BRIEFLY = ALL + " TIMEOUT 1000";

    private final List<RespConnection> clients = new ArrayList<>();
    private TwoShards shards;
    private RespConnection near;
    private RespConnection far;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        shards = new TwoShards(directory, UPPER, "event-loops 1", "search-timeout 30000");
        shards.catchUp(0);
        near = connect(0);
        far = connect(1);
        near.expect(words(CREATE)); // without managers each server has its own definitions
        far.expect(words(CREATE));
        for (String key : KEYS) {
            owner(key).expect("HSET", key, "n", key.substring("doc:".length()));
        }
        assertEachOnce(near); // also loads the classes, which must not count against a brief time limit
    }

    @AfterEach
    void stop() {
        clients.forEach(RespConnection::close);
        shards.close();
    }

    private RespConnection connect(int shard) throws IOException {
        clients.add(new RespConnection("127.0.0.1", shards.port(shard), 60_000));
        return clients.getLast();
    }

    private RespConnection owner(String key) {
        return shards.owned(0).contains(Slots.of(key.getBytes(StandardCharsets.US_ASCII))) ? near : far;
    }

    private static String[] words(String command) {
        return command.split(" ", -1);
    }

    private static List<String> keys(RespReply reply) {
        assertThat(reply.isAggregate()).as(reply.toString()).isTrue();
        return reply.items().stream().skip(1).map(RespReply::text).toList();
    }

    private void assertEachOnce(RespConnection client) {
        RespReply reply = client.call(words(ALL));
        assertThat(keys(reply)).containsExactlyInAnyOrderElementsOf(KEYS);
        assertThat(reply.items().getFirst().text()).isEqualTo("40");
        assertThat(client.expect("FT.INFO", "i").get("num_docs").text()).isEqualTo("40");
    }

    private static long calls(RespConnection at, String command) {
        String line = "cmdstat_" + command + ":calls=";
        return at.expect("INFO", "commandstats")
                .text()
                .lines()
                .filter(each -> each.startsWith(line))
                .mapToLong(each -> Long.parseLong(each.substring(line.length(), each.indexOf(','))))
                .sum();
    }

    @Test
    void eachEntryIsFoundOnceAtEachStepOfAMove() {
        String move = shards.begin(MOVING, 1);
        shards.catchUp(0);
        awaitTrue(() -> shards.stage(move, 1) == Stage.READY);
        assertEachOnce(near); // the target has a copy
        assertEachOnce(far);

        shards.sealInTheEnd(move, MOVING, 1);
        long asked = calls(far, "torc|search");
        near.send(ALL + "\r\n");
        awaitTrue(() -> calls(far, "torc|search") > asked);
        shards.commit(move, MOVING, 1);
        shards.catchUp(0);
        assertThat(keys(near.read())).containsExactlyInAnyOrderElementsOf(KEYS);
        assertEachOnce(far);
    }

    /** The other shard has no slots in this one's topology, and so is not asked. It may have the frozen ones by now. */
    @Test
    void frozenSlotsAreNotSearched() {
        shards.move(UPPER, 0);
        String move = shards.begin(MOVING, 1);
        shards.sealInTheEnd(move, MOVING, 1);

        assertThat(near.call(words(BRIEFLY)).text()).matches("CLUSTERDOWN 1 of 1 .* first .*slots are moving.*");
    }

    @Test
    void shardsOfDifferentTopologiesGiveNoList() {
        shards.withdraw(1);

        assertThat(near.call(words(BRIEFLY)).text()).matches("CLUSTERDOWN 1 of 2 .* second .*who has which slots.*");
    }

    @Test
    void primaryWhoseLeaseEndsDuringItsSearchGivesNoList() {
        CompletableFuture<Void> free = occupyWorkers(1);
        int waiting = SearchState.of(shards.server(1).state()).waitingSearches();
        near.send(ALL + " TIMEOUT 3000\r\n");
        awaitTrue(() -> SearchState.of(shards.server(1).state()).waitingSearches() > waiting);
        shards.role(1).readUntil(0, 0);
        free.complete(null);

        assertThat(near.read().text()).matches("CLUSTERDOWN 1 of 2 .* second .*lease.*");
    }

    @Test
    void silentShardIsNamed() {
        far.expect("CLIENT", "PAUSE", "600000", "ALL");

        assertThat(near.call(words(BRIEFLY)).text())
                .isEqualTo("CLUSTERDOWN 1 of 2 shards did not answer in time, among them second (127.0.0.1:"
                        + shards.port(1) + ": no answer)");
    }

    @Test
    void shardWithAnotherDefinitionIsNamed() {
        far.expect("FT.DROPINDEX", "i");
        assertThat(near.call(words(BRIEFLY)).text()).matches("CLUSTERDOWN .* second .*definition.*");

        far.expect(words(CREATE + " t TAG"));
        assertThat(near.call(words(BRIEFLY)).text()).matches("CLUSTERDOWN .* second .*definition.*");
    }

    @Test
    void eachShardAppliesTheUsersRightsAndItsOwnErrorComesAtOnce() throws IOException {
        String create = "ACL SETUSER one on >pw ~doc:1* +@all -@admin";
        near.expect(words(create));
        RespConnection one = connect(0);
        one.expect("AUTH", "one", "pw");
        long asked = calls(far, "torc|search");
        assertThat(one.call(words(ALL)).text()).matches("NOPERM .* \\(on shard second\\)");
        assertThat(calls(far, "torc|search")).isEqualTo(asked + 1);

        far.expect(words(create));
        assertThat(keys(one.call(words(ALL))))
                .containsExactlyInAnyOrderElementsOf(
                        KEYS.stream().filter(key -> key.startsWith("doc:1")).toList());
    }

    @Test
    void onlyMembersMayNameAUser() throws IOException {
        near.expect(words("ACL SETUSER other on >pw ~other:* +@all -acl"));
        RespConnection other = connect(0);
        other.expect("AUTH", "other", "pw");

        assertThat(other.call(words("TORC SEARCH default 0 1000 SEARCH i *")).text())
                .startsWith("NOPERM");
        assertThat(other.call(words("TORC USED doc:1")).text()).startsWith("NOPERM");
    }

    @Test
    void slowSearchesHoldUpNoInvalidationAndHaveBoundedLinks() throws IOException {
        CompletableFuture<Void> free = occupyWorkers(1);
        List<RespConnection> searchers = new ArrayList<>();
        try {
            while (searchers.size() < 40) {
                searchers.add(connect(0));
                searchers.getLast().send(ALL + "\r\n");
            }
            awaitTrue(() -> clientsAt(near, "cmd=ft.search") == 40 && clientsAt(far, "cmd=torc|search") == 32);
            assertThat(near.call("INVALIDATE", "TAG", "t").text()).isEqualTo("OK");
            assertThat(clientsAt(far, "cmd=torc|search")).isEqualTo(32);
        } finally {
            free.complete(null);
        }
        for (RespConnection searcher : searchers) {
            assertThat(keys(searcher.read())).containsExactlyInAnyOrderElementsOf(KEYS);
        }
    }

    @Test
    void noEventLoopParsesAQueryOfAClientOrOfAnotherNode() {
        SearchState search = SearchState.of(shards.server(0).state());
        int definition = search.indexes().all().getFirst().schema().words().hashCode();
        for (String malformed : List.of("FT.SEARCH i (", "TORC SEARCH default " + definition + " 30000 SEARCH i (")) {
            CompletableFuture<Void> free = occupyWorkers(0);
            try {
                int waiting = search.waitingSearches();
                near.send(malformed + "\r\n");
                awaitTrue(() -> search.waitingSearches() > waiting);
                assertThat(near.hasInput()).isFalse();
            } finally {
                free.complete(null);
            }
            assertThat(near.read().text()).contains("Syntax error");
            awaitTrue(() -> search.waitingSearches() == 0);
        }
    }

    private static long clientsAt(RespConnection at, String field) {
        return at.expect("CLIENT", "LIST")
                .text()
                .lines()
                .filter(line -> line.contains(field))
                .count();
    }

    /** Lets all searches of a shard wait until the result is completed. */
    private CompletableFuture<Void> occupyWorkers(int shard) {
        CompletableFuture<Void> free = new CompletableFuture<>();
        SearchState search = SearchState.of(shards.server(shard).state());
        // An earlier search may still hold a worker, so only counting the started tasks shows that all are taken.
        AtomicInteger occupied = new AtomicInteger();
        for (int i = 0; i < search.workerCount(); i++) {
            search.workers("user" + i).execute(() -> {
                occupied.incrementAndGet();
                free.join();
            });
        }
        awaitTrue(() -> occupied.get() == search.workerCount());
        return free;
    }

    @Test
    void onlyTheFinalResultCountsAsUsed() {
        awaitTrue(() -> calls(far, "torc|used") == 1); // of the first search
        for (RespConnection each : List.of(near, far)) {
            each.expect(
                    "CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "lfu-log-factor", "0", "lfu-decay-time", "0");
        }
        List<String> before = KEYS.stream().map(this::uses).toList();
        List<String> found = keys(near.call(words("FT.SEARCH i * NOCONTENT SORTBY n LIMIT 0 6")));
        assertThat(found.stream().map(this::owner).distinct()).hasSize(2);

        awaitTrue(() -> calls(far, "torc|used") == 2);
        assertThat(KEYS.stream().filter(key -> !uses(key).equals(before.get(KEYS.indexOf(key)))))
                .isEqualTo(found);
    }

    private String uses(String key) {
        return owner(key).expect("OBJECT", "FREQ", key).text();
    }

    @Test
    void largePartsArriveWhole() {
        String text = "line\r\n".repeat(20_000);
        KEYS.forEach(key -> owner(key).expect("HSET", key, "text", text));

        List<RespReply> items =
                near.expect(words("FT.SEARCH i * RETURN 1 text LIMIT 0 100")).items();
        assertThat(items.stream().filter(RespReply::isAggregate))
                .hasSize(KEYS.size())
                .allMatch(fields -> fields.get("text").text().equals(text));
    }

    @Test
    void partsThatAreTooLargeTogetherGiveAnErrorAndTheirMemoryBack() {
        String text = "x".repeat(1_700_000);
        KEYS.forEach(key -> owner(key).expect("HSET", key, "text", text));

        assertThat(near.call(words("FT.SEARCH i * RETURN 1 text LIMIT 0 40")).text())
                .contains("do not fit into this node's memory");
        assertThat(near.expect(words("FT.SEARCH i * RETURN 1 text LIMIT 0 12")).items())
                .hasSize(1 + 2 * 12);
    }

    @Test
    void aNodeRefusesASearchWhileTenThousandWaitForShards() {
        AtomicInteger answered = new AtomicInteger();
        Queue<String> errors = new ConcurrentLinkedQueue<>();
        AllShards.Gatherer counter = new AllShards.Gatherer() {
            @Override
            public CompletionStage<?> answered(List<byte[]> replies) {
                return CompletableFuture.completedFuture(answered.incrementAndGet());
            }

            @Override
            public void failed(String error) {
                errors.add(error);
            }
        };
        AllShards all = shards.server(0).state().replication().allShards();
        far.expect("CLIENT", "PAUSE", "600000", "WRITE"); // a script may write, so it waits
        for (int i = 0; i < 10_000; i++) {
            all.gather(0, List.of("EVAL", "return 'part'", "0"), 60_000, counter);
        }
        assertThat(near.call(words(ALL)).text()).isEqualTo("TRYAGAIN 10000 searches of this node wait for shards");

        far.expect("CLIENT", "UNPAUSE");
        awaitTrue(() -> answered.get() + errors.size() == 10_000);
        assertThat(errors).isEmpty();
        assertEachOnce(near);
    }

    @Test
    void shardWithAllSlotsAsksNobody() {
        shards.move(UPPER, 0);
        long asked = calls(near, "torc|search") + calls(far, "torc|search");

        assertEachOnce(near);
        assertThat(calls(near, "torc|search") + calls(far, "torc|search")).isEqualTo(asked);
        shards.catchUp(1);
        assertEachOnce(far);
    }

    @Test
    void transactionsAreRefused() {
        for (String command : List.of(ALL, "FT.AGGREGATE i *", "FT.INFO i")) {
            near.expect("MULTI");
            near.call(words(command));
            assertThat(near.call("EXEC").items().getFirst().text())
                    .startsWith("ERR")
                    .contains("transaction");
        }
    }
}
