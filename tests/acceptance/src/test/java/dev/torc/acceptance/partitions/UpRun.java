package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.cluster.TryPlan;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The life of a cluster of {@code torc up}, in a {@link Sandbox}. */
final class UpRun {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");

    private final UpMachines machines;
    private final Hosts hosts;
    private final String up = UpMachines.manual("torc up --peers");
    private final List<String> alive = new ArrayList<>(List.of("a", "b", "c"));
    private final List<PlainWriter> writers = new ArrayList<>();

    private UpRun(Path home) throws IOException {
        machines = new UpMachines(home, NAMES);
        hosts = machines.hosts;
    }

    public static void main(String[] arguments) {
        Path home = Path.of(arguments[0]);
        Sandbox.enter(home, () -> new UpRun(home).play());
    }

    private String play() throws Exception {
        start();
        for (String host : List.of("a", "b", "c")) {
            partition(host);
        }
        loseAndRestart(primary());
        handOver(primary());
        replace("c", "d");
        replace("a", "e");
        replace("b", "f");
        restartAll();
        grow();
        writers.forEach(PlainWriter::close);
        turnOnTlsWithANewSecret();
        restartWithAnUnknownCa("d");
        return "";
    }

    private void start() throws Exception {
        machines.run("a", UpMachines.manual("openssl rand") + " && openssl rand -hex 32 > /etc/torc/other");
        machines.start("c", up);
        machines.awaitLine("c", "Waiting for a.example:6379: port 6381 is unreachable");
        machines.start("a", up.replace("torc/secret", "torc/other"));
        machines.start("b", up.replace("a.example", "d.example"));
        machines.awaitLine("c", "a.example:6379: it has a different secret");
        machines.awaitLine("c", "b.example:6379: it has a different peer list");
        machines.end(List.of("a", "b"), ProcessHandle::destroy);
        machines.start("b", up);
        machines.start("a", up);
        awaitReady();
        assertThat(machines.run("a", UpMachines.manual("SET greeting"))).isEqualTo("OK\n");
        assertThat(machines.run("a", "redis-cli GET greeting; redis-cli -p 6380 GET greeting")
                        .lines()
                        .filter(line -> line.startsWith("NOAUTH")))
                .hasSize(2);
        for (int i = 0; i < alive.size(); i++) {
            List<String> addresses =
                    new ArrayList<>(NAMES.stream().map(hosts::forObservers).toList());
            Collections.rotate(addresses, -i);
            writers.add(new PlainWriter(addresses, password("a", "password")));
        }
        check();
    }

    /** The writers still reach the isolated machine. */
    private void partition(String host) throws Exception {
        Time.tell(host + " is cut off");
        hosts.isolate(List.of(host));
        alive.remove(host);
        machines.awaitLine(host, "cannot bound its staleness");
        hosts.await("the others go on", () -> alive.contains(primary()));
        awaitWrites();
        hosts.heal();
        alive.add(host);
        check();
    }

    private void loseAndRestart(String host) throws Exception {
        machines.crash(host);
        awaitWrites();
        TryPlan.delete(machines.disk(host));
        machines.start(host, up);
        check();
    }

    private void handOver(String host) throws Exception {
        machines.end(List.of(host), ProcessHandle::destroy);
        machines.awaitLine(host, "Handed the primary role over");
        machines.start(host, up);
        check();
    }

    private void replace(String dead, String next) throws Exception {
        machines.crash(dead);
        alive.remove(dead);
        awaitWrites();
        String line = UpMachines.manual("--replace").replace("--replace c", "--replace " + dead);
        if (Collections.disjoint(alive, List.of("a", "b", "c"))) {
            // The list must name a running peer.
            line = line.replace("c.example", hosts.address("d"));
        }
        machines.start(next, line);
        for (String host : alive) {
            machines.awaitLine(host, hosts.address(next) + ":6379");
        }
        alive.add(next);
        check();
    }

    /** Only the supervisors are killed. None of the original peers is left by now. */
    private void restartAll() throws Exception {
        machines.end(alive, ProcessHandle::destroyForcibly);
        machines.run("d", "echo " + up.replace("torc up ", "") + " > /etc/torc/up.options");
        for (String host : alive) {
            machines.start(host, "torc up");
        }
        check();
    }

    private void grow() throws Exception {
        TryPlan.delete(machines.disk("a"));
        machines.start(
                "a", "torc up --peers " + alive.stream().map(hosts::address).collect(Collectors.joining(",")));
        machines.awaitLine("a", "Ready at");
        assertThat(machines.run("a", UpMachines.manual("resize --shards 2")))
                .containsSubsequence("will spread", "Done");
        alive.add("a");
        awaitWrites();
        assertNothingLost();
        try (RespConnection proxy = connect("a", 6379, "password")) {
            proxy.expect("MSET", "a", "1", "b", "2");
            assertThat(proxy.call("RENAME", "a", "b").text()).startsWith("CROSSSLOT");
        }
    }

    private void turnOnTlsWithANewSecret() throws Exception {
        machines.end(alive, ProcessHandle::destroy);
        String names = alive.stream().map(host -> "IP:" + hosts.address(host)).collect(Collectors.joining(","));
        machines.run(
                "a",
                "cd /etc/torc && mv other secret && openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=torc -addext subjectAltName="
                        + names + " && echo --tls-cert $PWD/cert --tls-key $PWD/key >> up.options");
        for (String host : alive) {
            machines.start(host, "torc up");
        }
        awaitReady();
        assertThat(
                        machines.run(
                                "d",
                                "REDISCLI_AUTH=$(cat /var/lib/torc/password) redis-cli --tls --cacert /etc/torc/cert MGET a b greeting"))
                .isEqualTo("1\n2\nhello\n");
        assertThat(machines.run("e", "torc backup --to backups && torc cluster status"))
                .contains("shard-2");
    }

    private void restartWithAnUnknownCa(String host) throws Exception {
        machines.end(List.of(host), ProcessHandle::destroy);
        machines.run(
                host,
                "cd /etc/torc && openssl req -x509 -newkey rsa:2048 -nodes -keyout key2 -out cert2 -subj /CN=other -addext subjectAltName=IP:"
                        + hosts.address(host));
        machines.start(host, "torc up --tls-cert /etc/torc/cert2 --tls-key /etc/torc/key2");
        awaitReady();
        assertThat(
                        machines.run(
                                host,
                                "REDISCLI_AUTH=$(cat /var/lib/torc/password) redis-cli --tls --cacert /etc/torc/cert2 MGET a b"))
                .isEqualTo("1\n2\n");
    }

    // ---- checks

    private void awaitReady() throws InterruptedException {
        for (String host : alive) {
            machines.awaitLine(host, "Ready at redis");
        }
    }

    private void awaitWrites() throws InterruptedException {
        for (PlainWriter writer : writers) {
            int before = writer.count();
            hosts.await("a client writes again", () -> writer.count() > before + 10);
        }
    }

    private void check() throws Exception {
        awaitReady();
        hosts.await(
                "both replicas are in sync",
                () -> Pattern.compile("state=online")
                                .matcher(replication(primary()))
                                .results()
                                .count()
                        == 2);
        awaitWrites();
        assertNothingLost();
    }

    private void assertNothingLost() throws IOException {
        try (RespConnection proxy = connect(alive.getFirst(), 6379, "password")) {
            for (PlainWriter writer : writers) {
                assertThat(writer.lost(proxy)).as("acknowledged, and lost").isEmpty();
            }
        }
    }

    private String primary() throws IOException {
        for (String host : alive) {
            if (replication(host).matches("(?s).*role:master.*state=online.*")) {
                return host;
            }
        }
        throw new IOException("no primary");
    }

    private String replication(String host) throws IOException {
        try (RespConnection node = connect(host, 6380, "admin-password")) {
            return node.call("INFO", "replication").text();
        }
    }

    private RespConnection connect(String host, int port, String passwordFile) throws IOException {
        RespConnection connection = new RespConnection(hosts.forObservers(host), port, 60_000);
        connection.call("AUTH", password(host, passwordFile));
        return connection;
    }

    private String password(String host, String file) throws IOException {
        return Files.readString(machines.disk(host).resolve(file)).strip();
    }
}
