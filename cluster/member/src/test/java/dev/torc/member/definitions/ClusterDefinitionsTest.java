package dev.torc.member.definitions;

import static dev.torc.member.definitions.FollowingNode.ask;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.member.definitions.ClusterDefinitions.Patience;
import dev.torc.member.definitions.MemoryTree.Fault;
import dev.torc.peers.Large;
import dev.torc.protocol.client.RespClient;
import dev.torc.store.CountedHeap;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The primaries {@code a} and {@code b} of two shards, and the node {@code spare}. */
@Large
class ClusterDefinitionsTest {
    private static final Patience SHORT = new Patience(300, 300);

    private final MemoryTree tree = new MemoryTree();
    private final List<FollowingNode> nodes = new ArrayList<>();
    private final Set<String> failed = ConcurrentHashMap.newKeySet();
    private final Path home;

    ClusterDefinitionsTest(@TempDir Path home) {
        this.home = home;
        for (Node node : topology().nodes()) {
            failed.add(node.id());
            tree.new Connection().commit(List.of(new Change.Create(Paths.node(node.id()), node.encode())), _ -> {});
        }
    }

    private static Topology topology() {
        int[] owners = new int[Topology.SLOTS];
        owners[0] = 1;
        return Topology.EMPTY
                .withNodes(Stream.of("a", "b", "spare")
                        .map(id -> new Node(id, 1, id, 6379, 0, "", ""))
                        .toList())
                .with(
                        Stream.of("a", "b")
                                .map(id -> new Shard("of-" + id, 1, 1, id, List.of(), Shard.State.SERVED))
                                .toList(),
                        owners);
    }

    private FollowingNode start(String id) throws IOException {
        return start(id, _ -> {});
    }

    private FollowingNode start(String id, Consumer<FollowingNode.Start> with) throws IOException {
        FollowingNode.Start start = new FollowingNode.Start();
        with.accept(start);
        nodes.add(new FollowingNode(id, topology(), failed, tree, home.resolve(id), start));
        failed.remove(id);
        return nodes.getLast();
    }

    /** Starts both primaries, and returns one that is left alone with the complete definitions. */
    private FollowingNode startAlone() throws IOException {
        FollowingNode a = start("a");
        FollowingNode b = start("b");
        assertThat(a.ask("ACL DELUSER nobody")).isEqualTo("0");
        stop(b, "b");
        return a;
    }

    private void stop(FollowingNode node, String id) {
        node.stop();
        failed.add(id);
    }

    @AfterEach
    void stopAll() {
        nodes.forEach(FollowingNode::stop);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }

    private static String library(String name, String function, int result) {
        return "#!lua name=" + name + "\nredis.register_function('" + function + "', function() return " + result
                + " end)";
    }

    @Test
    void deletedUsersTakeNoRoomAndEachChangeCostsTheSame() throws IOException {
        FollowingNode a = startAlone();
        try (RespClient admin = a.connect()) {
            long[] written = new long[11];
            for (int i = 0; i < 1_100; i++) {
                written[i / 100] -= tree.writtenBytes();
                assertThat(ask(admin, "ACL SETUSER u" + i + " on >secret ~k* +get"))
                        .isEqualTo("OK");
                written[i / 100] += tree.writtenBytes();
            }
            assertThat(written[9] + written[10]).isLessThan(2 * (written[0] + written[1]));
            String names = IntStream.range(0, 1_100).mapToObj(i -> "u" + i).collect(Collectors.joining(" "));
            assertThat(ask(admin, "ACL DELUSER " + names)).isEqualTo("1100");
            assertThat(ask(admin, "ACL SETUSER last on ~" + "x".repeat(20_000))).isEqualTo("OK");
            assertThat(ask(admin, "ACL SETUSER last off")).isEqualTo("OK");
        }
        assertThat(tree.storedBytes()).isLessThan(45_000);
        assertThat(start("spare").ask("ACL USERS")).isEqualTo("default last");
    }

    @Test
    void changesAtSeveralNodesAtOnceAreAllKept() throws Exception {
        List<FollowingNode> all = List.of(start("a"), start("b"), start("spare"));
        List<String> patterns = new ArrayList<>();
        List<Future<String>> replies = new ArrayList<>();
        try (ExecutorService clients = Executors.newFixedThreadPool(6)) {
            for (int i = 0; i < 30; i++) {
                String pattern = "~" + i + "x".repeat(1_000); // long enough for some new bases
                FollowingNode node = all.get(i % 3);
                patterns.add(pattern);
                replies.add(clients.submit(() -> node.ask("ACL SETUSER shared " + pattern)));
            }
        }
        for (Future<String> reply : replies) {
            assertThat(reply.get()).isEqualTo("OK");
        }
        for (FollowingNode node : all) {
            assertThat(node.ask("ACL GETUSER shared").split(" ", -1)).containsAll(patterns);
        }
    }

    @Test
    void aChangeWhoseAnswerIsLostHappensOnce() throws IOException {
        FollowingNode a = startAlone();
        for (Fault fault : List.of(Fault.ANSWER_LOST, Fault.REQUEST_LOST)) {
            a.managers.faults.add(fault);
            assertThat(a.ask("ACL SETUSER bob (+get ~a)")).isEqualTo("OK");
            assertThat(a.ask("ACL LIST")).containsOnlyOnce("~a");
            a.managers.faults.add(fault);
            assertThat(a.ask("ACL DELUSER bob")).isEqualTo("1");
        }
    }

    @Test
    void eachFailureSaysWhatHasHappened() throws Exception {
        FollowingNode a = start("a", with -> with.patience = SHORT);
        FollowingNode b = start("b");
        assertThat(b.ask("ACL SETUSER bob on nopass +ping")).isEqualTo("OK");
        try (RespClient bob = b.connect()) {
            ask(bob, "AUTH bob any");
            b.managers.isCut = true;
            assertThat(a.ask("ACL DELUSER bob")).startsWith("PARTIAL the managers have the change");
            a.managers.faults.add(Fault.CUT_OFF);
            assertThat(a.ask("ACL SETUSER bob on >other +ping")).startsWith("UNCERTAIN");
            assertThat(a.ask("ACL SETUSER ann")).startsWith("CLUSTERDOWN nothing was changed");
            assertThat(ask(bob, "PING")).isEqualTo("PONG");

            b.managers.isCut = false;
            assertThat(bob.input().read()).as("the new bob is another user").isEqualTo(-1);
            assertThat(b.ask("ACL USERS")).isEqualTo("bob default");
        }
    }

    @Test
    void aFeedShowsWhatWasDefinedAtAnotherShard() throws IOException {
        FollowingNode a = start("a");
        FollowingNode b = start("b", start -> start.hasFeed = true);
        assertThat(a.ask("FUNCTION", "LOAD", library("shop", "f", 1))).isEqualTo("shop");
        assertThat(a.ask("ACL SETUSER ann on")).isEqualTo("OK");
        try (RespClient tool = b.connect()) {
            tool.send("TORC", "FEED");
            assertThat(readUntil(tool, "AT ")).contains("function " + library("shop", "f", 1), "user ann on");

            assertThat(a.ask("ACL SETUSER bob on")).isEqualTo("OK");
            assertThat(readUntil(tool, "user bob on")).doesNotContain("user ann");
        }
    }

    private static String readUntil(RespClient feed, String wanted) throws IOException {
        StringBuilder all = new StringBuilder();
        for (int replies = 0; all.indexOf(wanted) < 0; replies++) {
            assertThat(replies).as("replies without " + wanted).isLessThan(1_200); // a quiet feed sends 20 a second
            all.append(feed.next().text());
        }
        return all.toString();
    }

    @Test
    void aUserThatTakesItsOwnRightsGetsItsReply() throws IOException {
        FollowingNode a = startAlone();
        for (String command : List.of("ACL SETUSER bob -@all", "ACL DELUSER bob")) {
            a.ask("ACL SETUSER bob on nopass +@all");
            try (RespClient bob = a.connect()) {
                ask(bob, "AUTH bob any");
                if (command.contains("SETUSER")) {
                    assertThat(ask(bob, command)).isEqualTo("OK");
                    assertThat(ask(bob, command)).startsWith("NOPERM");
                } else {
                    assertThat(ask(bob, command)).isEqualTo("1");
                    assertThat(bob.input().read()).isEqualTo(-1);
                }
            }
        }
    }

    @Test
    void whatCannotTakeEffectIsRefused() throws IOException {
        FollowingNode a = startAlone();
        try (RespClient client = a.connect()) {
            assertThat(ask(client, "ACL SETUSER default on >secret")).isEqualTo("OK");
            assertThat(ask(client, "CONFIG SET requirepass other")).contains("the cluster defines the default user");
            assertThat(ask(client, "ACL", "SETUSER", "huge", "~" + "x".repeat(300_000)))
                    .startsWith("ERR no room");
            assertThat(ask(client, "ACL SETUSER bob nonsense")).startsWith("ERR Error in ACL SETUSER modifier");
            ask(client, "MULTI");
            assertThat(ask(client, "ACL SETUSER bob")).contains("not allowed inside a transaction");
        }
    }

    @Test
    void aTransactionMayLoadALibraryAndCallIt() throws IOException {
        FollowingNode a = start("a");
        FollowingNode b = start("b");
        try (RespClient client = a.connect()) {
            ask(client, "MULTI");
            assertThat(ask(client, "FUNCTION", "LOAD", library("jobs", "count", 7)))
                    .isEqualTo("QUEUED");
            ask(client, "FCALL count 0");
            assertThat(ask(client, "EXEC")).containsSubsequence("jobs", "7");
        }
        await(() -> b.ask("FCALL count 0").equals("7"));
    }

    private FollowingNode startWithAllSlots() throws IOException {
        FollowingNode node = startAlone();
        ClusterView.Node self = node.view().myself();
        ClusterView.Shard shard = new ClusterView.Shard("all", 1, self, List.of(), true);
        node.current().show(new ClusterView(1, self, List.of(shard), List.of(), new short[Topology.SLOTS]));
        return node;
    }

    @Test
    void aChangeOfFunctionsBetweenWritesKeepsItsOrderWithTheirCalls() throws IOException {
        FollowingNode a = startWithAllSlots();
        try (RespClient client = a.connect()) {
            ask(client, "MULTI");
            ask(client, "INCRBY n 100");
            ask(client, "FUNCTION", "LOAD", library("jobs", "count", 7));
            ask(client, "FCALL count 0");
            ask(client, "FUNCTION DELETE jobs");
            ask(client, "INCRBY n 100");
            assertThat(ask(client, "EXEC")).containsSubsequence("100", "jobs", "7", "OK", "200");
        }
        assertThat(a.ask("FCALL count 0")).isEqualTo("ERR Function not found");
    }

    @Test
    void aTransactionIsRefusedIfItsCallsWouldGetTheWrongFunctions() throws IOException {
        FollowingNode a = startWithAllSlots();
        a.ask("FUNCTION", "LOAD", library("jobs", "count", 7));
        try (RespClient client = a.connect()) {
            for (List<String> first : List.of(List.of("MULTI", "FCALL count 0"), List.of("WATCH n", "MULTI"))) {
                for (String line : first) {
                    ask(client, line);
                }
                ask(client, "FUNCTION", "LOAD", "REPLACE", library("jobs", "count", 8));
                ask(client, "FCALL count 0");
                assertThat(ask(client, "EXEC")).startsWith("EXECABORT").contains("(expected: before MULTI)");
            }
        }
        assertThat(a.ask("FCALL count 0")).isEqualTo("7");
    }

    @Test
    void librariesMayBeLargerThanOneValueOfTheTree() throws IOException {
        FollowingNode a = startAlone();
        String padding = "--" + "x".repeat(245_000);
        for (int i = 0; i < 17; i++) {
            assertThat(a.ask("FUNCTION", "LOAD", library("l" + i, "f" + i, i) + padding))
                    .isEqualTo("l" + i);
        }
        assertThat(a.ask("FUNCTION", "LOAD", library("more", "g", 0) + padding)).startsWith("ERR no room for library");
        assertThat(a.ask("FUNCTION", "LOAD", library("same", "F3", 0))).isEqualTo("ERR Function F3 already exists");
        assertThat(tree.storedBytes()).isLessThan(5 << 20);
        assertThat(a.notes()).hasSize(17);
        assertThat(start("spare").ask("FCALL f16 0")).isEqualTo("16");
        assertThat(a.ask("FUNCTION FLUSH")).isEqualTo("OK");
        assertThat(a.notes()).isEmpty();
    }

    @Test
    void aDeletedUserDoesNotComeBackFromAFile() throws Exception {
        FollowingNode a = start("a");
        FollowingNode b = start("b", with -> with.settings = "user filed on nopass");
        assertThat(a.ask("ACL SETUSER made")).isEqualTo("OK");
        assertThat(b.ask("ACL USERS")).isEqualTo("default filed made");
        assertThat(a.ask("ACL DELUSER filed")).isEqualTo("0");
        assertThat(b.ask("ACL USERS")).isEqualTo("default made");
        stop(b, "b");

        Path file = Files.writeString(home.resolve("users.acl"), "user filed on nopass\n");
        b = start("b", with -> with.settings = "aclfile " + file);
        assertThat(b.ask("ACL LOAD")).isEqualTo("OK");
        assertThat(b.ask("ACL USERS")).isEqualTo("default made");
        assertThat(b.ask("ACL SAVE")).isEqualTo("OK");
        assertThat(Files.readString(file)).startsWith("user default ").hasLineCount(1);
    }

    @Test
    void theDefinitionsInTheShardsNotesAreTakenAlong() throws Exception {
        List<String> notesOfA =
                List.of("user ann on nopass +@all", "user bob on nopass +@all", "function " + library("one", "f", 1));
        FollowingNode a = start("a", with -> with.notes = notesOfA);
        FollowingNode spare = start("spare", with -> with.patience = SHORT);

        assertThat(a.ask("ACL USERS")).isEqualTo("ann bob default");
        assertThat(a.ask("FCALL f 0")).isEqualTo("1");
        assertThat(spare.ask("PING")).startsWith("LOADING this node does not know the users");
        assertThat(a.notes()).isEqualTo(notesOfA);

        FollowingNode b = start(
                "b",
                with -> with.notes = List.of(
                        "user bob deleted", "user default on nopass ~* +@all", "function " + library("two", "g", 2)));
        assertThat(b.ask("ACL SETUSER cid")).isEqualTo("OK");
        for (FollowingNode node : nodes) {
            assertThat(node.ask("ACL USERS")).isEqualTo("ann cid default");
            assertThat(node.ask("FCALL f 0") + node.ask("FCALL g 0")).isEqualTo("12");
        }
        assertThat(a.notes())
                .containsExactlyInAnyOrder(
                        "function " + library("one", "f", 1),
                        "function " + library("two", "g", 2),
                        "user default on nopass ~* +@all");
    }

    @Test
    void aNodeWithADamagedCopyLetsNobodyInUntilItReachesTheManagers() throws Exception {
        FollowingNode a = startAlone();
        assertThat(a.ask("ACL SETUSER default on >secret")).isEqualTo("OK");
        stop(a, "a");
        Path copy = home.resolve("a").resolve(StoredEdition.FILE);
        byte[] bytes = Files.readAllBytes(copy);
        bytes[bytes.length - 2] ^= 1;
        Files.write(copy, bytes);

        FollowingNode again = start("a", with -> {
            with.isCut = true;
            with.patience = SHORT;
        });
        try (RespClient early = again.connect();
                RespClient memcached = again.connectToMemcachedPort()) {
            for (String command : List.of("PING", "AUTH default any", "HELLO 3", "RESET", "AUTH secret")) {
                assertThat(ask(early, command)).startsWith("LOADING this node does not know the users");
            }
            assertThat(ask(early, "AUTH torc-cluster guess")).startsWith("WRONGPASS");
            memcached.send("version"); // no request of memcached's, but its lines are answered
            memcached.flush();
            assertThat(memcached.line()).startsWith("SERVER_ERROR LOADING");

            again.managers.isCut = false;
            await(() -> !ask(early, "PING").startsWith("LOADING"));
            assertThat(ask(early, "PING")).startsWith("NOAUTH");
        }
    }

    @Test
    void restoredManagersGetTheNewestOfTheNodesCopies() throws Exception {
        FollowingNode a = start("a");
        FollowingNode b = start("b");
        assertThat(a.ask("ACL SETUSER bob on >old +ping")).isEqualTo("OK");
        assertThat(a.ask("ACL SETUSER gone")).isEqualTo("OK");
        Map<String, Versioned> copy = tree.copy();
        assertThat(a.ask("ACL DELUSER gone")).isEqualTo("1");
        assertThat(a.ask("FUNCTION", "LOAD", library("jobs", "count", 7))).isEqualTo("jobs");
        stop(b, "b");
        assertThat(a.ask("ACL SETUSER bob resetpass >new")).isEqualTo("OK");
        stop(a, "a");
        tree.restore(copy);

        FollowingNode older = start("b");
        assertThat(older.ask("ACL USERS")).isEqualTo("bob default");
        FollowingNode newest = start("a");
        assertThat(newest.ask("AUTH bob new")).isEqualTo("OK");
        assertThat(older.ask("ACL SETUSER cid")).isEqualTo("OK");
        for (FollowingNode node : List.of(older, newest, start("spare"))) {
            assertThat(node.ask("ACL USERS")).isEqualTo("bob cid default");
            assertThat(node.ask("AUTH bob old")).startsWith("WRONGPASS");
            assertThat(node.ask("FCALL count 0")).isEqualTo("7");
        }
    }

    @Test
    void managersRestoredFromTheMiddleOfAnUpgradeBringNoUserBack() throws Exception {
        FollowingNode a = start("a", with -> with.notes = List.of("user gone on nopass"));
        await(() -> tree.copy().values().stream()
                .anyMatch(found -> new String(found.value(), ISO_8859_1).contains("gone")));
        Map<String, Versioned> gathering = tree.copy();
        FollowingNode b = start("b");
        assertThat(a.ask("ACL DELUSER gone")).isEqualTo("1");
        stop(a, "a");
        stop(b, "b");
        tree.restore(gathering);

        start("a");
        assertThat(start("b").ask("ACL SETUSER cid")).isEqualTo("OK");
        assertThat(start("spare").ask("ACL USERS")).isEqualTo("cid default");
    }

    @Test
    void theSlowLogHidesThePasswordOfAChangeThatHasWaited() throws Exception {
        FollowingNode a = startAlone();
        a.ask("CONFIG SET slowlog-log-slower-than 0");

        assertThat(a.ask("ACL SETUSER ann on >secret")).isEqualTo("OK");

        assertThat(a.ask("SLOWLOG GET")).contains("SETUSER").doesNotContain("secret");
    }

    @Test
    void aSettingAppliesEverywhereAndOutlivesRestartsAndTheManagers() throws IOException {
        String get = "CONFIG GET timeout";
        FollowingNode a = start("a");
        FollowingNode b = start("b");
        assertThat(a.ask("TORC", "CONFIG", "SET", "TIMEOUT", "300", "save", "")).isEqualTo("OK");
        assertThat(b.ask(get)).isEqualTo("timeout 300");
        assertThat(b.ask("CONFIG SET timeout 400")).isEqualTo("OK");
        assertThat(a.ask(get)).isEqualTo("timeout 300");
        assertThat(a.ask("TORC CONFIG SET timeout 300")).isEqualTo("OK");
        assertThat(b.ask(get)).isEqualTo("timeout 300");
        stopAll();

        FollowingNode cut = start("a", with -> with.isCut = true);
        assertThat(cut.settings().network.timeout.intValue()).isEqualTo(300);
        cut.stop();
        loseManagers();
        FollowingNode own = start("a", with -> with.settings = "timeout 700");
        assertThat(start("b").ask("TORC CONFIG UNSET save")).isEqualTo("OK");
        FollowingNode spare = start("spare");
        assertThat(List.of(own.ask(get), spare.ask(get), spare.ask("TORC CONFIG GET")))
                .containsOnly("timeout 300");

        stop(spare, "spare");
        assertThat(own.ask("TORC CONFIG UNSET timeout")).isEqualTo("OK");
        assertThat(own.ask(get)).isEqualTo("timeout 700");
        assertThat(start("spare").ask(get)).isEqualTo("timeout 0");
    }

    @Test
    void aRefusedSettingChangesNothing() throws IOException {
        FollowingNode a = startAlone();
        a.ask("CONFIG SET slowlog-log-slower-than 0");
        assertThat(a.ask("TORC CONFIG SET timeout 300 requirepass hidden")).contains("is a secret");
        assertThat(a.ask("SLOWLOG GET")).contains("requirepass").doesNotContain("hidden");
        assertThat(a.ask("TORC CONFIG SET region eu")).startsWith("ERR region 'eu'");
        assertThat(a.ask("TORC CONFIG SET timeout")).startsWith("ERR syntax");
        assertThat(a.ask("ACL SETUSER app on nopass +@all -config|set")).isEqualTo("OK");
        try (RespClient app = a.connect()) {
            ask(app, "AUTH app any");
            assertThat(ask(app, "TORC CONFIG SET timeout 300")).startsWith("NOPERM");
        }
        assertThat(a.ask("TORC CONFIG GET")).isEmpty();
        assertThat(a.ask("TORC CONFIG UNSET timeout")).isEqualTo("OK");
    }

    @Test
    void aSmallerNodeLowersItsShardsLimitOnlyIfThatEvictsNothing() throws IOException {
        Consumer<FollowingNode.Start> smallMachine = with -> with.settings = "maxmemory-capacity 4mb";
        FollowingNode large = start("a", with -> with.settings = "maxmemory-capacity 32mb");
        start("b");
        assertThat(large.ask("ACL DELUSER nobody")).isEqualTo("0");
        large.occupy(8 << 20);
        FollowingNode joining = start("spare", smallMachine);
        large.topology = withReplica("a", "spare");
        await(() -> joining.maxMemoryMb() == 32);
        assertThat(large.ask("ACL SETUSER stored")).isEqualTo("OK");
        assertThat(large.maxMemoryMb()).isEqualTo(32);

        joining.stop();
        FollowingNode cut = start("spare", smallMachine.andThen(with -> with.isCut = true));
        assertThat(cut.maxMemoryMb()).as("before it hears the managers").isEqualTo(32);
        cut.stop();

        FollowingNode small = start("spare", smallMachine);
        CountedHeap data = small.occupy(8 << 20);
        large.topology = withReplica("spare", "a");
        small.topology = large.topology;
        await(() -> small.maxMemoryMb() < 32);
        assertThat(small.maxMemoryMb()).as("keeps its data, but stops growing").isBetween(8L, 9L);

        data.close();
        await(() -> small.maxMemoryMb() == 4 && large.maxMemoryMb() == 4);
    }

    private static Topology withReplica(String primary, String replica) {
        return topology().with(new Shard("of-a", 1, 1, primary, List.of(replica), Shard.State.SERVED));
    }

    private void loseManagers() {
        tree.forgetEverything();
        topology()
                .nodes()
                .forEach(node -> tree.new Connection()
                        .commit(List.of(new Change.Create(Paths.node(node.id()), node.encode())), _ -> {}));
    }

    @Test
    void managersThatHaveLostEverythingGetTheNodesCopy() throws Exception {
        FollowingNode a = start("a");
        start("b");
        assertThat(a.ask("ACL SETUSER bob")).isEqualTo("OK");
        stopAll();
        loseManagers();

        start("a");
        assertThat(start("b").ask("ACL SETUSER cid")).isEqualTo("OK");
        assertThat(start("spare").ask("ACL USERS")).isEqualTo("bob cid default");
    }

    @Test
    void aStoredRuleHoldsEverywhereWithItsReplyAndAtANodeThatStartsWithoutTheManagers() throws IOException {
        FollowingNode a = start("a");
        FollowingNode b = start("b");
        assertThat(a.ask("SHIELD ADD p:* WITHIN 500 STRICT q:*")).isEqualTo("OK");
        assertThat(b.ask("SHIELD LIST")).contains("pattern p:* source stored within 500 strict 1", "pattern q:*");
        assertThat(b.ask("SHIELD REMOVE q:*")).isEqualTo("1");
        assertThat(a.ask("SHIELD LIST")).doesNotContain("q:*");
        assertThat(start("spare").ask("SHIELD LIST")).contains("pattern p:*");
        await(() -> a.notes().equals(List.of("shield p:*")));

        stop(b, "b");
        FollowingNode restarted = start("b", with -> {
            with.isCut = true;
            with.patience = SHORT;
        });
        await(() -> restarted.ask("PING").equals("PONG"));
        assertThat(restarted.ask("SHIELD LIST")).contains("pattern p:* source stored within 500");
    }

    @Test
    void aRuleOfOneNodesSettingHoldsEverywhereWhileAnyNodeHasIt() throws IOException {
        FollowingNode a = start("a", with -> with.settings = "shield p:* q:*");
        FollowingNode b = start("b");
        await(() -> b.ask("SHIELD LIST").contains("pattern p:* source other-node within 2000 strict 0"));
        assertThat(b.ask("SHIELD REMOVE p:*")).contains("comes from the setting shield of another node");

        assertThat(b.ask("CONFIG", "SET", "shield", "p:* strict")).isEqualTo("OK");
        await(() -> a.ask("SHIELD LIST").contains("pattern p:* source other-node within 2000 strict 1"));

        stop(a, "a");
        FollowingNode restarted = start("a");
        await(() -> !b.ask("SHIELD LIST").contains("q:*"));
        assertThat(restarted.ask("SHIELD LIST")).contains("p:*");
        b.ask("CONFIG", "SET", "shield", "");
        await(() ->
                restarted.ask("SHIELD LIST").isEmpty() && b.ask("SHIELD LIST").isEmpty());
    }

    @Test
    void theRulesOfANodeThatHasLeftEnd() throws IOException {
        FollowingNode a = startAlone();
        FollowingNode spare = start("spare", with -> with.settings = "shield p:*");
        await(() -> a.ask("SHIELD LIST").contains("p:*"));
        stop(spare, "spare");
        stop(a, "a");

        Topology smaller = topology()
                .withNodes(topology().nodes().stream()
                        .filter(node -> !node.id().equals("spare"))
                        .toList());
        nodes.add(new FollowingNode("a", smaller, failed, tree, home.resolve("a"), new FollowingNode.Start()));
        await(() -> nodes.getLast().ask("SHIELD LIST").isEmpty());
    }

    @Test
    void aServerThatJoinsANewClusterBringsItsStoredRules() throws IOException {
        start("a", with -> with.rules = List.of("p:*"));
        FollowingNode b = start("b");
        assertThat(b.ask("SHIELD ADD q:*")).isEqualTo("OK");
        assertThat(b.ask("SHIELD LIST")).contains("pattern p:* source stored within 500 strict 1");
    }

    @Test
    void anIndexIsDefinedOnceForAllNodesAndTheirRestarts() throws IOException {
        start("a", with -> with.notes = List.of("index 7:brought 6:SCHEMA 1:t 3:TAG "));
        FollowingNode a = nodes.getFirst();
        FollowingNode b = start("b");

        assertThat(b.ask("FT.CREATE made SCHEMA n NUMERIC")).isEqualTo("OK");
        assertThat(a.ask("FT.CREATE made SCHEMA t TAG")).isEqualTo("Index already exists");
        assertThat(start("spare").ask("FT._LIST")).isEqualTo("brought made");
        assertThat(b.ask("FT.DROPINDEX brought")).isEqualTo("OK");
        assertThat(a.ask("FT._LIST")).isEqualTo("made");
        await(() -> a.notes().equals(List.of("index 4:made 6:SCHEMA 1:n 7:NUMERIC ")));

        stop(b, "b");
        FollowingNode restarted = start("b", with -> {
            with.isCut = true;
            with.patience = SHORT;
        });
        await(() -> restarted.ask("PING").equals("PONG"));
        assertThat(restarted.ask("FT._LIST")).isEqualTo("made");
        assertThat(restarted.ask("FLUSHALL")).startsWith("PARTIAL this shard's keys are deleted");
        assertThat(restarted.ask("FT._LIST")).isEqualTo("made");
    }

    @Test
    void aFlushDropsTheIndexesOfAllNodes() throws IOException {
        FollowingNode a = start("a");
        FollowingNode b = start("b");
        assertThat(a.ask("FT.CREATE idx SCHEMA n NUMERIC")).isEqualTo("OK");

        assertThat(b.ask("EVAL", "return redis.call('flushall')", "0")).contains("a flush drops the cluster's indexes");
        assertThat(a.ask("FT._LIST")).isEqualTo("idx");
        assertThat(b.ask("FLUSHDB")).isEqualTo("OK");
        assertThat(a.ask("FT._LIST")).isEmpty();
    }

    @Test
    void noUserGetsARuleThatAnOlderNodeCannotRead() throws IOException {
        FollowingNode a = startAlone();
        a.lowestLevel(6);

        for (String rule : List.of("+torc|class", "-TORC|CLASS", "(~a* +torc|class)")) {
            assertThat(a.ask("ACL", "SETUSER", "ann", rule)).as(rule).startsWith("OLDNODE ");
        }
        assertThat(a.ask("ACL SETUSER ann >+torc|class ~+torc|class +torc|config"))
                .isEqualTo("OK");
    }
}
