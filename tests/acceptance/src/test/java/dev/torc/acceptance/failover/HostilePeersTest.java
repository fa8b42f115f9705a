package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.topology.SharedSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strangers talk to the ports of nodes and managers. The cluster goes on, and nobody is replaced. */
@Nightly
class HostilePeersTest {
    private static final int ATTACKS = 60;
    /** Managers take 60 connections from one address, and the nodes of this test share it. */
    private static final int SILENT = 40;

    @TempDir
    private static Path home;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new TestCluster(home, 1, false);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private interface Attack {
        void run() throws Exception;
    }

    private static void assertHarmless(Attack attack) throws Exception {
        cluster.useNodeTimeout(TestCluster.CALM_MS);
        long epoch = cluster.epoch();
        try (UniqueWrites writes = new UniqueWrites(cluster)) {
            writes.awaitSuccessAfter(System.nanoTime());
            attack.run();
            writes.awaitSuccessAfter(System.nanoTime());
            cluster.awaitComplete();
            assertThat(cluster.epoch()).as("nobody was replaced").isEqualTo(epoch);
            assertThat(writes.errors().keySet()).isSubsetOf("CLUSTERDOWN"); // a busy machine may be late with a lease
            assertThat(writes.stopAndFindLost(cluster)).isEmpty();
        }
    }

    /** What the protocols of nodes and of ZooKeeper begin with, with lengths that nobody should believe. */
    private static List<byte[]> beginnings() {
        List<byte[]> all = new ArrayList<>();
        for (String text : List.of(
                "*2147483647\r\n",
                "*1000000\r\n$536870912\r\n",
                "*2\r\n$3\r\nGET\r\n$99999999999\r\n",
                "*-5\r\n",
                "GET " + "x".repeat(70_000),
                "PSYNC ? -1\r\n",
                "REPLCONF ACK 9223372036854775807\r\n",
                "TORC FOLLOW 1 2 3\r\n")) {
            all.add(text.getBytes(StandardCharsets.ISO_8859_1));
        }
        for (int length : new int[] {Integer.MAX_VALUE, Integer.MIN_VALUE, -1, 0, 1 << 20, 1 << 30}) {
            all.add(ByteBuffer.allocate(64).putInt(length).array());
            all.add(ByteBuffer.allocate(64).putLong(-65536L).putInt(length).array()); // of an election between managers
        }
        return all;
    }

    @Test
    void garbageHarmsNobody() throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("Garbage with -Dtorc.seed=" + seed);
        Random random = new Random(seed);
        List<byte[]> beginnings = beginnings();
        assertHarmless(() -> {
            for (int port : cluster.allPorts()) {
                for (int i = 0; i < ATTACKS; i++) {
                    byte[] noise = new byte[random.nextInt(2_000)];
                    random.nextBytes(noise);
                    try (Socket socket = new Socket(TestCluster.HOST, port)) {
                        OutputStream out = socket.getOutputStream();
                        if (i < beginnings.size()) {
                            out.write(beginnings.get(i));
                        }
                        out.write(noise);
                    } catch (IOException _) {
                        // It closed the connection: well done.
                    }
                }
            }
        });
    }

    @Test
    void connectionsThatSayNothingHarmNobody() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try {
            assertHarmless(() -> {
                for (int port : cluster.allPorts()) {
                    for (int i = 0; i < SILENT; i++) {
                        Socket socket = new Socket(TestCluster.HOST, port);
                        silent.add(socket);
                        if (i % 2 == 0) {
                            socket.getOutputStream().write('*');
                        }
                    }
                }
                // Who comes now is served all the same.
                int replica = cluster.members(0).getLast();
                cluster.node(replica).kill();
                cluster.startNode(replica);
                cluster.awaitComplete();
                try (RespConnection client = cluster.connect(cluster.primary())) {
                    client.expect("SET", "after", "1");
                }
            });
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    /** The managers' disks were lost. An operator restores them from a copy made before the last failover. */
    @Test
    void anOldCopyOfTheManagersDirectoryBringsEverythingBack() throws Exception {
        cluster.useNodeTimeout(SharedSettings.DEFAULT_TIMEOUT_MILLIS);
        Path copy = home.resolve("copy");
        cluster.manager().kill();
        copy(cluster.managerDirectory(), copy);
        cluster.startManager();
        cluster.awaitComplete();
        cluster.failOver();
        cluster.awaitComplete();
        try (UniqueWrites writes = new UniqueWrites(cluster)) {
            writes.awaitSuccessAfter(System.nanoTime());
            cluster.manager().kill();
            long killNs = System.nanoTime();
            cluster.node(0).kill();
            cluster.node(1).kill();
            copy(copy, cluster.managerDirectory());
            cluster.startManager();
            cluster.startNode(0);
            cluster.startNode(1);
            writes.awaitSuccessAfter(System.nanoTime());
            cluster.awaitComplete();
            // All copies were killed at once: what was not on a disk yet is gone, a second at most.
            assertThat(writes.stopAndFindLost(cluster))
                    .allMatch(write -> killNs - write.acknowledgedNs() < 1_000_000_000L);
            cluster.awaitEqualData();
        }
    }

    private static void copy(Path from, Path to) throws Exception {
        for (List<String> command :
                List.of(List.of("rm", "-rf", to.toString()), List.of("cp", "-r", from.toString(), to.toString()))) {
            assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        }
    }
}
