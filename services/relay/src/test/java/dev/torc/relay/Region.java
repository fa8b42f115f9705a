package dev.torc.relay;

import static org.awaitility.Awaitility.await;

import dev.torc.nodes.Cluster;
import dev.torc.peers.FreePort;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** A region with one server and any number of relays, all in this process. */
final class Region implements AutoCloseable {
    private static final String ALL = "eu=1 us=2 ap=3";

    private static final class WithReplication implements TorcServer.Surroundings {
        @Override
        public ServerReplication replication(TorcServer server) {
            return new ReplicationNode(server);
        }
    }

    final String name;
    private final String brokers;
    private final int port = FreePort.find();
    private final Path directory;
    private final List<String> settings = new ArrayList<>();
    private TorcServer server;
    private TestClient client;
    private final List<Relay> relays = new ArrayList<>();

    /** @param lines of redis.conf */
    Region(String name, Path directory, String brokers, String... lines) throws IOException {
        this.name = name;
        this.brokers = brokers;
        this.directory = directory;
        settings.addAll(List.of("port " + port, "regions " + ALL, "region " + name, "region-replicate r:*"));
        settings.addAll(List.of(lines));
        startServer();
    }

    private void startServer() throws IOException {
        server = RunningServer.create(directory, new WithReplication(), settings.toArray(String[]::new));
        server.start();
        client = new TestClient(port);
    }

    /** Starts the server anew, with what SAVE has written last. */
    void restart() throws IOException {
        client.close();
        server.close();
        startServer();
        await().until(() -> ask("ping").equals("+PONG"));
    }

    int port() {
        return port;
    }

    Home home() {
        return new Home(Cluster.at("127.0.0.1:" + port));
    }

    Relay startRelay() throws IOException {
        return startRelay(10 << 20);
    }

    Relay startRelay(long mendRate) throws IOException {
        Relay relay = new Relay(
                new Topics(name),
                home(),
                new KafkaAccess(brokers, new Properties()),
                new TopicSetup.Shape(4, 0),
                mendRate);
        relays.add(relay);
        return relay;
    }

    /** Starts a relay that can be killed, in a process of its own. */
    Process startRelayProcess() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RelayProcess.class.getName(),
                        "--region=" + name,
                        "--server=127.0.0.1:" + port,
                        "--kafka=" + brokers,
                        "--quiet")
                .inheritIO()
                .start();
    }

    void stopRelays() {
        relays.forEach(Relay::close);
        relays.clear();
    }

    String ask(String command) throws IOException {
        return client.ask(command);
    }

    TestClient connect() throws IOException {
        return new TestClient(port);
    }

    @Override
    public void close() throws IOException {
        stopRelays();
        client.close();
        server.close();
    }
}
