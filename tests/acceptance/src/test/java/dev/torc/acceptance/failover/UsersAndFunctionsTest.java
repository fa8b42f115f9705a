package dev.torc.acceptance.failover;

import static dev.torc.acceptance.failover.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two shards with a replica each, and a spare. Only the user {@code admin} may log in, and no file names it. */
@Large
class UsersAndFunctionsTest {
    private static final TestCluster.Shape SHAPE = new TestCluster.Shape(1, 2, 1, false, false);
    private static final int PATIENCE_MS = 60_000;

    private static Path home;
    private static TestCluster cluster;
    private static TorcProcess spare;
    private static int sparePort;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        home = folder;
        Path file = Files.writeString(home.resolve("password"), "tree\n");
        cluster = new TestCluster(
                home,
                SHAPE,
                List.of("--password-file", file.toString()),
                List.of("--cluster-password", "tree"),
                "tree");
        try (RespConnection first = connect(primary(0))) {
            await("the cluster takes users")
                    .until(() -> say(first, "ACL SETUSER admin on >secret ~* &* +@all")
                            .equals("+OK"));
            first.expect("AUTH", "admin", "secret");
            first.expect("ACL", "SETUSER", "default", "off");
        }
        sparePort = FreePort.find();
        spare = TorcProcess.launched(home.resolve("spare.log"), spareArguments("spare"));
        await("the spare has joined").until(() -> !cluster.report().spares().isEmpty());
    }

    private static List<String> spareArguments(String folder) {
        return List.of(
                ("server --bind 127.0.0.1 --maxmemory 100mb --event-loops 1 --admin-port 0 --cluster-password tree"
                                + " --port " + sparePort + " --dir " + home.resolve(folder) + " --cluster-managers "
                                + cluster.managerServers())
                        .split(" ", -1));
    }

    @AfterAll
    static void stop() {
        spare.close();
        cluster.close();
    }

    @BeforeEach
    void heal() throws IOException {
        cluster.startMissing();
        await("every replica is in sync")
                .ignoreExceptions()
                .until(() -> cluster.report().isComplete());
    }

    private static int primary(int shard) throws IOException {
        return cluster.clientPorts().get(cluster.members(shard).getFirst());
    }

    private static RespConnection connect(int port) throws IOException {
        return new RespConnection(TestCluster.HOST, port, PATIENCE_MS);
    }

    private static RespConnection connect(int port, String user) throws IOException {
        RespConnection connection = connect(port);
        connection.expect("AUTH", user, "secret");
        return connection;
    }

    private static String say(RespConnection connection, String command) {
        return text(connection.call(command.split(" ", -1)));
    }

    private static String text(RespReply reply) {
        return reply.wire().strip().replace("\r\n", " ");
    }

    private static String asAdmin(int port, String... words) throws IOException {
        try (RespConnection admin = connect(port, "admin")) {
            return text(admin.call(words));
        }
    }

    /** Returns the first reply that a server gives, as soon as it listens. */
    private static String firstReply(int port, String command) {
        return await("port " + port + " is served")
                .ignoreExceptions()
                .until(
                        () -> {
                            try (RespConnection stranger = connect(port)) {
                                return say(stranger, command);
                            }
                        },
                        _ -> true);
    }

    private static String library(String name, int result) {
        return "#!lua name=" + name + "\nredis.register_function{function_name='" + name
                + "', callback=function() return " + result + " end, flags={'no-writes'}}";
    }

    @Test
    void aReplicaRefusesChangesOfIndexesRulesAndFunctionsAlike() throws IOException {
        int replica = cluster.clientPorts().get(cluster.members(0).getLast());
        for (String change : List.of(
                "FT.CREATE i SCHEMA t TAG",
                "FT.DROPINDEX i",
                "SHIELD ADD p:*",
                "SHIELD REMOVE p:*",
                "FUNCTION FLUSH")) {
            assertThat(asAdmin(replica, change.split(" "))).as(change).startsWith("-READONLY ");
        }
    }

    @Test
    void aDeletedUserStaysDeletedThroughAFailover() throws Exception {
        List<Integer> shard = cluster.members(0);
        int primary = cluster.clientPorts().get(shard.getFirst());
        int replica = cluster.clientPorts().get(shard.getLast());
        assertThat(asAdmin(primary, "ACL", "SETUSER", "bob", "on", ">secret", "+ping"))
                .isEqualTo("+OK");
        await("the replica knows bob")
                .until(() -> asAdmin(replica, "ACL", "USERS").contains("bob"));
        try (RespConnection atReplica = connect(replica, "bob");
                RespConnection atOtherShard = connect(primary(1), "bob")) {
            // The replica loses its link and cannot make another, so the journal does not bring it the deletion.
            assertThat(asAdmin(replica, "CONFIG", "SET", "tls-replication", "yes"))
                    .isEqualTo("+OK");
            asAdmin(replica, "CLIENT", "KILL", "TYPE", "master");
            assertThat(asAdmin(primary, "ACL", "DELUSER", "bob")).isEqualTo(":1");
            cluster.node(shard.getFirst()).kill();
            asAdmin(replica, "CONFIG", "SET", "tls-replication", "no");

            assertThat(asAdmin(replica, "ACL", "SETUSER", "during", "on")).isEqualTo("+OK");
            await("the replica leads").until(() -> primary(0) == replica);
            assertThat(asAdmin(replica, "ACL", "USERS")).contains("during").doesNotContain("bob");
            for (RespConnection bob : List.of(atReplica, atOtherShard)) {
                assertThat(bob.read()).isEqualTo(RespReply.END);
            }
        }
        assertThat(asAdmin(replica, "ACL", "DELUSER", "during")).isEqualTo(":1");

        cluster.startNode(shard.getFirst());
        assertThat(firstReply(primary, "PING")).matches("-(NOAUTH|LOADING) .*");
        await("the old primary has heard of the last change")
                .ignoreExceptions()
                .until(() -> !asAdmin(primary, "ACL", "USERS").matches(".*(bob|during).*"));
    }

    @Test
    void aChangeNamesANodeThatRunsWithoutAnsweringTheManagers() throws Exception {
        int replica = cluster.members(1).getLast();
        int port = cluster.clientPorts().get(replica);
        int primary = primary(0);
        assertThat(asAdmin(primary, "ACL", "SETUSER", "ann", "on")).isEqualTo("+OK");
        cluster.node(replica).pause();
        try (RespConnection admin = connect(primary, "admin")) {
            await("the managers miss the replica")
                    .until(() -> say(admin, "CLUSTER NODES")
                            .lines()
                            .anyMatch(line -> line.contains(":" + port) && line.contains("fail")));
            assertThat(say(admin, "ACL DELUSER ann")).startsWith("-PARTIAL").contains(":" + port);
            admin.expect("MULTI");
            admin.call("FUNCTION", "LOAD", library("queued", 1));
            assertThat(say(admin, "EXEC")).startsWith("*1 -PARTIAL");
        } finally {
            cluster.node(replica).kill();
        }
        assertThat(asAdmin(primary, "FUNCTION", "DELETE", "queued")).isEqualTo("+OK");
    }

    @Nightly
    @Test
    void aSpareHasTheUsersOfItsCluster() throws Exception {
        try (RespConnection stranger = connect(sparePort)) {
            assertThat(say(stranger, "ACL SETUSER guest on >pw ~* +@all")).startsWith("-NOAUTH");
        }
        assertThat(asAdmin(sparePort, "ACL", "SETUSER", "eve", "on", ">secret", "+@all"))
                .isEqualTo("+OK");
        try (RespConnection eve = connect(sparePort, "eve")) {
            assertThat(asAdmin(primary(0), "ACL", "DELUSER", "eve")).isEqualTo(":1");
            assertThat(eve.read()).isEqualTo(RespReply.END);
        }
        assertThat(asAdmin(primary(1), "ACL", "USERS")).doesNotContain("guest", "eve");
    }

    @Nightly
    @Test
    void withoutManagersANodeKeepsItsCopyAndOneWithoutACopyLetsNobodyIn() throws Exception {
        int replica = cluster.members(1).getLast();
        int port = cluster.clientPorts().get(replica);
        cluster.manager().kill();
        cluster.node(replica).kill();
        spare.kill();
        cluster.startNode(replica);
        spare.restart(spareArguments("empty"));

        assertThat(firstReply(sparePort, "PING")).startsWith("-LOADING this node does not know the users");
        assertThat(firstReply(port, "PING")).matches("-(NOAUTH|LOADING) .*");
        await("the copy is used")
                .ignoreExceptions()
                .until(() -> asAdmin(port, "ACL", "WHOAMI").contains("admin"));
        assertThat(asAdmin(port, "ACL", "SETUSER", "late", "on")).startsWith("-CLUSTERDOWN nothing was changed");

        cluster.startManager();
        await("the new node knows the users")
                .ignoreExceptions()
                .until(() -> asAdmin(sparePort, "PING").equals("+PONG"));
        assertThat(firstReply(sparePort, "PING")).startsWith("-NOAUTH");
        await("nobody waits for the node that had the spare's address")
                .until(() -> asAdmin(sparePort, "ACL", "DELUSER", "late").equals(":0"));
        assertThat(asAdmin(sparePort, "ACL", "USERS")).contains("admin").doesNotContain("late");
    }

    @Test
    void aSlotMoveBringsNoOldLibraryBack() throws Exception {
        List<Integer> primaries = List.of(primary(0), primary(1));
        for (int port : primaries) {
            assertThat(asAdmin(port, "FUNCTION", "LOAD", library("replaced", 9)))
                    .isEqualTo("$8 replaced");
            assertThat(asAdmin(port, "FUNCTION", "LOAD", library("deleted", 1))).isEqualTo("$7 deleted");
        }
        int target = primaries.getLast();
        assertThat(asAdmin(target, "FUNCTION", "LOAD", "REPLACE", library("replaced", 2)))
                .isEqualTo("$8 replaced");
        assertThat(asAdmin(target, "FUNCTION", "DELETE", "deleted")).isEqualTo("+OK");

        cluster.move(0, 1, 10);
        await("the slots have moved")
                .ignoreExceptions()
                .until(() -> cluster.topology().isBalanced());

        for (int port : primaries.reversed()) {
            assertThat(asAdmin(port, "FCALL", "replaced", "0")).isEqualTo(":2");
            assertThat(asAdmin(port, "FCALL", "deleted", "0")).isEqualTo("-ERR Function not found");
            assertThat(asAdmin(port, "SAVE")).isEqualTo("+OK");
            Path dump = home.resolve(TestCluster.nodeName(cluster.clientPorts().indexOf(port)) + "/dump.rdb");
            assertThat(Files.readString(dump, StandardCharsets.ISO_8859_1))
                    .contains(library("replaced", 2))
                    .doesNotContain("return 9", "name=deleted");
        }
    }

    @Test
    void clientsMaySendEachChangeOfFunctionsToEachPrimary() throws Exception {
        List<String> replies = new ArrayList<>();
        for (String[] command : List.of(
                new String[] {"FUNCTION", "LOAD", library("each", 1)},
                new String[] {"FUNCTION", "LOAD", library("each", 2)},
                new String[] {"FUNCTION", "DELETE", "each"},
                new String[] {"FUNCTION", "DELETE", "each"})) {
            String reply = asAdmin(primary(0), command);
            assertThat(asAdmin(primary(1), command)).isEqualTo(reply);
            replies.add(reply);
        }
        assertThat(replies)
                .containsExactly("$4 each", "-ERR Library 'each' already exists", "+OK", "-ERR Library not found");
    }
}
