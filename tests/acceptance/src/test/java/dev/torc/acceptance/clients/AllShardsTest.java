package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.transport.TestCertificates;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.params.ClientKillParams;

/** INVALIDATE in a cluster: it reaches all shards, whichever node gets it, and says which one it has not reached. */
@Large
@Timeout(300)
class AllShardsTest {
    private static final ProtocolCommand TORC = () -> "TORC".getBytes(StandardCharsets.US_ASCII);

    private enum Command implements ProtocolCommand {
        INVALIDATE;

        @Override
        public byte[] getRaw() {
            return name().getBytes(StandardCharsets.US_ASCII);
        }
    }

    /** Keys of both shards, with a tag that all have in common and one of their own. */
    private static void fill(ThreeNodes nodes) {
        for (int node = 0; node < 2; node++) {
            String slot = node == 0 ? "{b}" : "{a}";
            try (Jedis jedis = PatientJedis.connect(nodes.port(node))) {
                for (int i = 0; i < 10; i++) {
                    jedis.sendCommand(Protocol.Command.SET, slot + i, "1", "TAGS", "2", "all", "tag" + i);
                }
            }
        }
        assertThat(nodes.keys(0)).isEqualTo(10);
        assertThat(nodes.keys(1)).isEqualTo(10);
    }

    private static String invalidate(ThreeNodes nodes, int node, String... what) {
        try (Jedis jedis = PatientJedis.connect(nodes.port(node))) {
            return new String((byte[]) jedis.sendCommand(Command.INVALIDATE, what), StandardCharsets.US_ASCII);
        }
    }

    private static boolean exists(ThreeNodes nodes, int node, String key) {
        try (Jedis jedis = PatientJedis.connect(nodes.port(node))) {
            return jedis.exists(key);
        }
    }

    @Test
    void anyNodeReachesAllShards() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes()) {
            fill(nodes);
            for (int node = 0; node < 3; node++) { // the last one is a replica
                assertThat(exists(nodes, 0, "{b}" + node)).isTrue();
                assertThat(exists(nodes, 1, "{a}" + node)).isTrue();
                assertThat(invalidate(nodes, node, "TAG", "tag" + node)).isEqualTo("OK");
                assertThat(exists(nodes, 0, "{b}" + node)).isFalse();
                assertThat(exists(nodes, 1, "{a}" + node)).isFalse();
            }
            assertThat(invalidate(nodes, 0, "MATCH", "*5")).isEqualTo("OK");
            await().until(() -> !exists(nodes, 0, "{b}5") && !exists(nodes, 1, "{a}5"));
            assertThat(exists(nodes, 0, "{b}6")).isTrue();

            assertThatThrownBy(() -> invalidate(nodes, 0, "TAG", "x".repeat(17 << 20)))
                    .hasMessageStartingWith("ERR arguments too long");
            assertThat(invalidate(nodes, 1, "ALL")).isEqualTo("OK");
            assertThat(nodes.keys(0) + nodes.keys(1)).isZero();
            await().until(() -> nodes.keys(2) == 0);
        }
    }

    @Test
    void aShardThatDoesNotAnswerIsNamed() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes()) {
            fill(nodes);
            int port = nodes.port(1);
            nodes.stop(1);
            assertThatThrownBy(() -> invalidate(nodes, 0, "TAG", "all"))
                    .hasMessageStartingWith(
                            "PARTIAL 1 of 2 shards did not confirm it in time, among them second (127.0.0.1:" + port
                                    + ": Connection refused)")
                    .hasMessageEndingWith("Send the command again: more than once does no harm");
            assertThat(exists(nodes, 0, "{b}1")).as("on the other shard").isFalse();
        }
    }

    @Test
    void aSilentShardIsNamedAndItsSuccessorGetsTheNextCommand() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Jedis silent = PatientJedis.connect(nodes.port(1))) {
            silent.clientPause(300_000, ClientPauseMode.WRITE);
            assertThatThrownBy(() -> invalidate(nodes, 0, "TAG", "all"))
                    .hasMessageContaining("second (127.0.0.1:" + nodes.port(1) + ": no answer)");

            silent.clientKill(new ClientKillParams().type(ClientType.NORMAL));
            Thread managers = Thread.startVirtualThread(() -> {
                await().until(() -> silent.clientList().contains("cmd=invalidate"));
                nodes.primaries(0, 0);
            });
            assertThat(invalidate(nodes, 0, "TAG", "all")).isEqualTo("OK");
            managers.join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void longCommandsAndKilledLinksGetThrough(String transport) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes("transport " + transport)) {
            fill(nodes);
            for (int round = 0; round < 2; round++) {
                assertThat(invalidate(nodes, 0, "TAG", "x".repeat(1 << 20), "tag" + round))
                        .isEqualTo("OK");
                assertThat(exists(nodes, 0, "{b}" + round)).isFalse();
                assertThat(exists(nodes, 1, "{a}" + round)).isFalse();
                for (int node = 0; node < 2; node++) {
                    try (Jedis jedis = PatientJedis.connect(nodes.port(node))) {
                        assertThat(jedis.clientKill(new ClientKillParams().type(ClientType.NORMAL)))
                                .isPositive();
                    }
                }
            }
        }
    }

    @Nightly
    @Test
    void linksMayBeEncrypted() throws Exception {
        TestCertificates certificates = TestCertificates.shared();
        try (ThreeNodes nodes = new ThreeNodes(
                "tls-replication yes",
                "tls-auth-clients yes",
                "tls-cert-file " + certificates.get("server").certificateFile(),
                "tls-key-file " + certificates.get("server").keyFile(),
                "tls-ca-cert-file " + certificates.get("ca").certificateFile())) {
            fill(nodes);
            assertThat(invalidate(nodes, 0, "TAG", "all")).isEqualTo("OK");
            assertThat(exists(nodes, 0, "{b}1")).isFalse();
            assertThat(exists(nodes, 1, "{a}1")).isFalse();
        }
    }

    @Test
    void linksLogInAlsoAtTheirOwnServer() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes("requirepass right", "masterauth right");
                Jedis jedis = PatientJedis.connect(nodes.port(0))) {
            jedis.auth("right");
            jedis.configSet("masterauth", "wrong");
            assertThatThrownBy(() -> jedis.sendCommand(Command.INVALIDATE, "TAG", "t"))
                    .hasMessageStartingWith("PARTIAL 2 of 2")
                    .hasMessageContaining("it refuses masteruser and masterauth: WRONGPASS");
            jedis.configSet("masterauth", "right");
            assertThat(jedis.sendCommand(Command.INVALIDATE, "TAG", "t"))
                    .isEqualTo("OK".getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Nightly
    @Test
    void aShardThatChangesItsPrimaryMeanwhileIsWaitedFor() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes()) {
            fill(nodes);
            await().until(() -> nodes.keys(2) == 10);
            nodes.changePlaces();
            Thread managers = Thread.startVirtualThread(() -> {
                await().until(() -> !exists(nodes, 0, "{b}1")); // the first shard has run it
                nodes.primaries(0, 2);
            });
            assertThat(invalidate(nodes, 0, "TAG", "all")).isEqualTo("OK");
            managers.join();
            assertThat(exists(nodes, 2, "{a}1")).isFalse();
        }
    }

    private static boolean copiesAre(ThreeNodes nodes, @Nullable String value) {
        for (int i = 0; i < 8; i++) {
            int node = i == 3 || i == 7 || i == 2 || i == 6 ? 0 : 1; // by their slots
            try (Jedis jedis = PatientJedis.connect(nodes.port(node))) {
                if (!Objects.equals(jedis.get("{" + i + "}hot:a"), value)) {
                    return false;
                }
            }
        }
        return true;
    }

    @Test
    void copiesOfAHotKeyFollowItAndDoNotOutliveIt() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes()) {
            try (Jedis owner = PatientJedis.connect(nodes.port(1))) {
                owner.set("a", "1");
                assertThat(owner.sendCommand(TORC, "SPREAD", "a")).isEqualTo(8L);
                await().until(() -> copiesAre(nodes, "1"));
                owner.set("a", "2");
                await().until(() -> copiesAre(nodes, "2"));
                owner.sendCommand(Protocol.Command.SET, "a", "3", "TAGS", "1", "t");
                await().until(() -> copiesAre(nodes, "3"));
                invalidate(nodes, 0, "TAG", "t");
                await().until(() -> copiesAre(nodes, null));
                owner.set("a", "4");
                await().until(() -> copiesAre(nodes, "4"));
                assertThat((Long) owner.sendCommand(TORC, "SPREAD", "a", "TTL")).isBetween(1L, 60L);
                assertThat(owner.sendCommand(TORC, "SPREAD", "a", "FOR", "0")).isEqualTo(0L);
                assertThat(owner.sendCommand(TORC, "SPREAD", "a", "TTL")).isEqualTo(0L);
                await().until(() -> copiesAre(nodes, null));
                assertThatThrownBy(() -> owner.sendCommand(TORC, "SPREAD", "a", "FOR", "-1"))
                        .hasMessageContaining("expected: 1 to");
                assertThat(owner.sendCommand(TORC, "SPREAD", "a", "FOR", "86400"))
                        .isEqualTo(8L);
                await().until(() -> copiesAre(nodes, "4"));
            }
            nodes.stop(1);
            await().until(() -> !exists(nodes, 0, "{3}hot:a"));
        }
    }

    @Test
    void copiesGoOnWhenTheirKeyMovesAndEndAtTheirTime() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Jedis old = PatientJedis.connect(nodes.port(1));
                Jedis next = PatientJedis.connect(nodes.port(0))) {
            old.set("a", "1");
            old.sendCommand(TORC, "SPREAD", "a", "FOR", "86400");
            await().until(() -> copiesAre(nodes, "1"));
            nodes.giveAllSlotsTo(0);
            next.set("a", "2");
            await().until(() -> "2".equals(next.get("{0}hot:a")));
            next.sendCommand(TORC, "SPREAD", "a", "FOR", "1");
            await().until(() -> !next.exists("{0}hot:a"));
        }
    }

    @Test
    void aTransactionCannotReachAllShards() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Jedis jedis = PatientJedis.connect(nodes.port(0))) {
            var transaction = jedis.multi();
            assertThatThrownBy(() -> {
                        transaction.sendCommand(Command.INVALIDATE, "TAG", "x");
                        transaction.exec();
                    })
                    .hasMessageMatching("(?s).*(not allowed inside a transaction|EXECABORT).*");
        }
    }
}
