package dev.torc.commands.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.peers.Large;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers have the same keys. A client follows the cursor and MOVED. */
@Large
class ClusterScanTest {
    private static final List<Node> NODES = List.of(node(0), node(1));

    private final List<CommandFixture> servers = List.of(new CommandFixture(), new CommandFixture());
    private final Set<String> all = new HashSet<>();
    private long epoch;

    private static Node node(int number) {
        return new Node(String.valueOf(number).repeat(40), "10.0.0.1", "", 7000 + number, 0, "", false);
    }

    /** Returns a process that differs from others by its id. */
    private static ServerProcess process(int number) {
        ServerProcess fake = new FakeProcess();
        return (ServerProcess) Proxy.newProxyInstance(
                ServerProcess.class.getClassLoader(),
                new Class<?>[] {ServerProcess.class},
                (_, method, arguments) -> method.getName().equals("runId")
                        ? String.valueOf(number + 1).repeat(40)
                        : method.invoke(fake, arguments));
    }

    @BeforeEach
    void fill() {
        for (int i = 0; i < 300; i++) {
            all.add("key" + i);
        }
        for (int i = 0; i < 2000; i++) {
            all.add("{a}" + i);
        }
        for (int i = 0; i < servers.size(); i++) {
            CommandFixture server = servers.get(i);
            server.server().process(process(i));
            all.forEach(key -> server.run("SET", key, "1"));
        }
        place(slot -> slot / 1000 % 2);
    }

    @AfterEach
    void check() {
        servers.forEach(CommandFixture::close);
    }

    private void place(IntUnaryOperator ownerOfSlot) {
        short[] owners = new short[Slots.COUNT];
        for (int slot = 0; slot < owners.length; slot++) {
            owners[slot] = (short) ownerOfSlot.applyAsInt(slot);
        }
        List<Shard> shards = NODES.stream()
                .map(node -> new Shard(node.id(), 1, node, List.of(), true))
                .toList();
        epoch++;
        for (int i = 0; i < servers.size(); i++) {
            servers.get(i)
                    .server()
                    .cluster(new FixedCluster(new ClusterView(epoch, NODES.get(i), shards, List.of(), owners)));
        }
    }

    /** Returns the keys of a whole iteration, and runs an action with each cursor. */
    private List<String> iterate(String options, Consumer<String> beforeCall) {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        do {
            beforeCall.accept(cursor);
            String[] request = ("CLUSTERSCAN " + cursor + options).split(" ", -1);
            String reply = servers.getFirst().run(request);
            reply = reply.startsWith("-MOVED") ? servers.getLast().run(request) : reply;
            assertThat(reply).startsWith("*2");
            List<String> texts =
                    reply.lines().filter(line -> !line.matches("[*$].*")).toList();
            cursor = texts.getFirst();
            keys.addAll(texts.subList(1, texts.size()));
        } while (!cursor.equals("0"));
        return keys;
    }

    @Test
    void repliesEachKeyOnceWhileNothingMoves() {
        assertThat(iterate("", _ -> {})).containsExactlyInAnyOrderElementsOf(all);
        assertThat(iterate(" COUNT 100000", _ -> {})).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void aSlotThatChangesItsProcessBeginsAgain() {
        int[] callsInSlot = new int[1];
        List<String> keys = iterate("", cursor -> {
            if (cursor.contains("{a}") && ++callsInSlot[0] == 20) {
                place(slot -> 1 - slot / 1000 % 2);
            }
        });

        assertThat(keys).containsAll(all).hasSizeGreaterThan(all.size());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "~shop:* > 0,1,pshop%3Aq,kshop%3Aa;0,2,psh/0,3,kshop%3Ab/1/5",
                "~other:* db=1 > 1,4,pother%3A//1/5",
                "~* > ALL",
                "+acl|setuser > ALL"
            })
    void clusterSlotsShowsOnlyTheRulesForTheUsersKeys(String permissions, String shown) {
        String all = "0,1,pshop%3Aq,ksecret,kshop%3Aa;0,2,psh;0,9,pother%3A;1,4,pother%3A/0,3,kshop%3Ab,kx/1/5";
        rule(all);
        CommandFixture server = servers.getFirst();
        server.run(("ACL SETUSER tenant on nopass +cluster|slots " + permissions).split(" ", -1));
        Client tenant = server.newClient();
        server.run(tenant, "AUTH", "tenant", "x");

        assertThat(server.run(tenant, "CLUSTER", "SLOTS")).contains("\r\n" + shown.replace("ALL", all) + "\r\n");
    }

    private void rule(String text) {
        servers.forEach(server -> server.keyspace().homes(Homes.of(WholeDatabases.NONE, text)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0,500,pkey1;0,1500,pkey2", "0,1500,p", "0,500,ka"})
    void repliesEachKeyOnceUnderPlacementRules(String rules) {
        rule(rules);
        assertThat(iterate(" COUNT 100", _ -> {}).stream().filter(key -> key.startsWith("key")))
                .doesNotHaveDuplicates();
        assertThat(Set.copyOf(iterate("", _ -> {}))).isEqualTo(all);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0,500,pkey1|''",
                "''|0,500,pkey1",
                "0,500,pkey1;0,1500,pkey2|0,1500,pkey2",
                "0,1500,pkey1,pkey2|0,1500,pkey2",
                "0,1500,p|''",
                "0,500,pkey1|0,500,p"
            })
    void missesNoKeyWheneverPlacementRulesChange(String before, String after) {
        rule(before);
        List<String> cursors = new ArrayList<>();
        iterate(" COUNT 500", cursors::add);
        for (int changeAt = 1; changeAt < cursors.size(); changeAt++) {
            rule(before);
            AtomicInteger callsLeft = new AtomicInteger(changeAt);
            List<String> keys = iterate(" COUNT 500", _ -> {
                if (callsLeft.getAndDecrement() == 0) {
                    rule(after);
                }
            });
            assertThat(Set.copyOf(keys)).as("changed before call %d", changeAt).isEqualTo(all);
        }
    }

    @Test
    void optionsNarrowTheIteration() {
        List<String> cursors = new ArrayList<>();
        assertThat(iterate(" MATCH {a}1?", cursors::add)).hasSize(10);
        assertThat(cursors.subList(1, cursors.size())).allMatch(cursor -> cursor.contains("{a}"));
        assertThat(iterate(" MATCH key1?", _ -> {})).hasSize(10);
        assertThat(iterate(" SLOT 15495", _ -> {})).hasSize(2000);
        assertThat(iterate(" SLOT 1 MATCH {a}*", _ -> {})).isEmpty();
        assertThat(iterate(" TYPE hash", _ -> {})).isEmpty();
        servers.getLast().run("JSON.SET", "{a}doc", "$", "1");
        assertThat(iterate(" TYPE ReJSON-RL", _ -> {})).containsExactly("{a}doc");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0|0-{06S}-0",
                "{a}|-ERR Invalid cursor",
                "0-{a}-x|-ERR Invalid cursor",
                "0-{a}-0 SLOT 1|-ERR Cursor slot mismatch",
                "0 SLOT 16384|-ERR Invalid or out of range slot",
                "0 SLOT 1 SLOT 2|-ERR SLOT option can only",
                "0 COUNT 0|-ERR syntax error",
                "0 TYPE x|-ERR unknown type name",
                "0 x|-ERR syntax error"
            })
    void answersAsValkeyDoes(String arguments, String reply) {
        assertThat(servers.getLast().run(("CLUSTERSCAN " + arguments).split(" ", -1)))
                .contains(reply);
    }
}
