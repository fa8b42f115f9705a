package dev.torc.acceptance.partitions;

import dev.torc.acceptance.Project;
import dev.torc.peers.RespReply;
import dev.torc.relay.LocalBroker;
import dev.torc.relay.rule.Confirmed;
import dev.torc.relay.rule.Regions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Two regions of one server and one relay. Each has a host, and Kafka runs on this JVM's. */
final class SplitRegions implements Regions {
    static final Path BROKER_JARS = Project.ROOT.resolve("tests/kafka/target/broker");
    static final String KAFKA = "kafka";

    private static final List<String> NAMES = List.of("eu", "us");
    private static final int TIMEOUT_MS = 60_000;

    private static final String SETTINGS = """
            port %d
            bind 0.0.0.0
            protected-mode no
            admin-port 0
            save ""
            event-loops 1
            maxmemory 100mb
            repl-backlog-size 1mb
            regions "eu=1 us=2"
            region %s
            region-replicate r*
            region-homes "%s"
            """;

    final Hosts hosts;
    private final Map<String, Observer> servers = new HashMap<>();

    SplitRegions(Path home) throws IOException, InterruptedException {
        hosts = new Hosts(home, KAFKA, List.of("eu", "us", relay("eu"), relay("us")));
        for (String region : NAMES) {
            Path file =
                    Files.writeString(home.resolve(region + ".conf"), SETTINGS.formatted(Hosts.PORT, region, HOMES));
            hosts.start(region, List.of("server", file.toString()));
            servers.put(region, new Observer(hosts, region, TIMEOUT_MS, List.of()));
        }
        LocalBroker.start(
                BROKER_JARS,
                Hosts.PORT,
                Hosts.PORT + 1,
                home.resolve(KAFKA),
                "listeners=BROKER://0.0.0.0:%d,CONTROLLER://127.0.0.1:%d".formatted(Hosts.PORT, Hosts.PORT + 1),
                "advertised.listeners=BROKER://" + hosts.endpoint(KAFKA));
        Path properties = Files.writeString(home.resolve("kafka.properties"), "metadata.max.age.ms=1000\n");
        for (String region : NAMES) {
            hosts.await(
                    region + " serves",
                    () -> Observer.isDone(servers.get(region).call("DBSIZE")));
            hosts.start(
                    relay(region),
                    List.of(
                            "relay",
                            "--region=" + region,
                            "--server=" + hosts.endpoint(region),
                            "--kafka=" + hosts.endpoint(KAFKA),
                            "--kafka-config=" + properties,
                            "--partitions=2"));
        }
    }

    static String relay(String region) {
        return region + "-relay";
    }

    /** Returns how often a relay has found that its server no longer knows what has changed. */
    long gaps() throws IOException {
        long gaps = 0;
        for (String region : NAMES) {
            gaps += Files.readAllLines(hosts.log(relay(region))).stream()
                    .filter(line -> line.contains("Other regions will invalidate"))
                    .count();
        }
        return gaps;
    }

    /** Whether each region says that it has all that the other did before a time. */
    boolean vouchFor(long timeMs) {
        return NAMES.stream()
                .allMatch(region ->
                        Observer.isDone(servers.get(region).call("REGION", "FRESH", Long.toString(nowMs() - timeMs))));
    }

    @Override
    public List<String> names() {
        return NAMES;
    }

    @Override
    public Confirmed confirmed(String region) {
        return Confirmed.INVALIDATIONS;
    }

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public void pause() {
        for (long endMs = nowMs() + 2; nowMs() < endMs; ) {
            LockSupport.parkNanos(500_000);
        }
    }

    @Override
    public List<RespReply> call(String region, String key, boolean atReplica, List<List<String>> commands) {
        return callPrimaries(region, commands);
    }

    /** A region's clients are served whatever happens to its links, so each command must get its reply. */
    @Override
    public List<RespReply> callPrimaries(String region, List<List<String>> commands) {
        List<RespReply> replies = servers.get(region).callAll(commands);
        if (replies.stream().anyMatch(Observer::isUnknown)) {
            throw new AssertionError(region + " has not served " + commands + ": " + replies);
        }
        return replies;
    }
}
