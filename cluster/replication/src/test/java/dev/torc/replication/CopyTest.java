package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class CopyTest {
    private static final int KEYS = Integer.getInteger("torc.replication.keys", 60_000);

    @TempDir
    Path directory;

    /** Two replicas copy at the same time while links break, long strings change and databases are swapped. */
    @Test
    void copiesAreCompleteDespiteBrokenLinksAndWrites() throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("CopyTest: -Dtorc.seed=" + seed);
        Random random = new Random(seed);
        try (Node primary = new Node(directory, "primary");
                Node one = new Node(directory, "one");
                Node two = new Node(directory, "two");
                TestClient client = primary.connect()) {
            client.ask("debug populate " + KEYS + " key 100");
            client.ask("select 1");
            client.ask("debug populate " + KEYS / 2 + " key 10");
            for (int i = 0; i < 5; i++) {
                client.ask("setrange large" + i + " " + (300_000 + random.nextInt(2_000_000)) + " end");
            }
            AtomicBoolean linked = new AtomicBoolean();
            one.follow(primary);
            two.follow(primary);
            RandomWrites writes = new RandomWrites(random);
            for (int round = 0; !linked.get(); round++) {
                writes.write(client, 100);
                client.ask("append large" + random.nextInt(5) + " more");
                client.ask("setrange large" + random.nextInt(5) + " " + random.nextInt(300_000) + " within");
                if (round % 5 == 4 && round < 30) {
                    client.ask("client kill type replica");
                }
                linked.set(one.isLinked() && two.isLinked());
            }
            awaitTrue(() -> one.isLinked() && one.digest() == primary.digest());
            awaitTrue(() -> two.isLinked() && two.digest() == primary.digest());
            one.server().state().keyspace().check();
        }
    }

    /** Large collections are sent in pieces, and commands run between them. */
    @Test
    void largeCollectionsAreCopiedWhileTheyChange() throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("CopyTest: -Dtorc.seed=" + seed);
        Random random = new Random(seed);
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica");
                TestClient client = primary.connect()) {
            for (int i = 0; i < 40_000; i += 20) {
                for (int type = 0; type < 4; type++) {
                    StringBuilder command = new StringBuilder(change(type, 0));
                    for (int n = i; n < i + 20; n++) {
                        command.append(type == 0 || type == 3 ? " " + n : "")
                                .append(" element")
                                .append(n);
                    }
                    client.ask(command.toString());
                }
            }
            client.ask("pexpire large3 10000000");
            client.ask("tag large0 products");
            replica.follow(primary);
            while (!replica.isLinked()) {
                int n = random.nextInt(50_000);
                int type = random.nextInt(4);
                client.ask(change(type, random.nextInt(3)) + (type == 0 || type == 3 ? " " + n : "") + " element" + n);
                client.ask("lpop large1 " + random.nextInt(3));
                client.ask("srem large2 element" + n);
                client.ask("zremrangebyrank large3 " + n + " " + (n + 3));
            }
            awaitTrue(() -> replica.digest() == primary.digest());
            assertThat(replica.ask("zcard large3")).isEqualTo(primary.ask("zcard large3"));
            replica.server().state().keyspace().check();
            primary.server().state().keyspace().check();
            client.ask("invalidate tag products");
            awaitTrue(() -> replica.ask("exists large0").equals(":0"));
        }
    }

    private static String change(int type, int way) {
        return switch (type) {
            case 0 -> "hset large0";
            case 1 -> way == 0 ? "rpush large1" : "lpush large1";
            case 2 -> "sadd large2";
            default -> "zadd large3";
        };
    }

    @Test
    void aBrokenCopyResumes() throws Exception {
        BreakingNetwork network = new BreakingNetwork(KEYS * 200L); // within the first quarter of the copy
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", network)) {
            primary.ask("debug populate " + 4 * KEYS + " key 200");
            replica.follow(primary);
            awaitTrue(network::isWaiting);
            awaitTrue(() -> Long.parseLong(replica.info("master_sync_keys_copied")) > KEYS / 10);
            primary.ask("client kill type replica");
            network.breakLink();
            awaitTrue(replica::isLinked);
            assertThat(replica.digest()).isEqualTo(primary.digest());
            assertThat(primary.info("sync_full")).as("copies begun").isEqualTo("1");
        }
    }

    @Test
    void linksMayBeEncrypted() throws IOException {
        TestCertificates certificates = TestCertificates.shared();
        TestCertificates.Identity server = certificates.get("server");
        String[] tls = {
            "tls-port " + FreePort.find(),
            "tls-cert-file " + server.certificateFile(),
            "tls-key-file " + server.keyFile(),
            "tls-ca-cert-file " + certificates.get("ca").certificateFile(),
            "tls-auth-clients yes"
        };
        try (Node primary = new Node(directory, "primary", tls);
                Node replica = new Node(
                        directory,
                        "replica",
                        "tls-replication yes",
                        "tls-cert-file " + server.certificateFile(),
                        "tls-key-file " + server.keyFile(),
                        "tls-ca-cert-file " + certificates.get("ca").certificateFile())) {
            primary.ask("debug populate 2000 key 100");
            replica.ask("replicaof 127.0.0.1 " + tls[0].substring("tls-port ".length()));
            awaitTrue(() -> replica.isLinked() && replica.digest() == primary.digest());
            primary.ask("set a 1");
            awaitTrue(() -> replica.ask("get a").equals("1"));
        }
    }
}
