package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.ClusterSecret;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/** A sequence of faults and operator actions on three machines, in a {@link Sandbox}. The seed picks the machines. */
final class UpOperationsRun {
    /** The file with the sequence, one {@link Action} per line. */
    static final String SCRIPT = "script";

    enum Action {
        ADOPT,
        GROW,
        UPGRADE_STOPPED,
        UPGRADE_WITH_TLS,
        UPGRADE,
        STOP,
        STOP_ALL,
        RESTART_NODES,
        FREEZE,
        WIPE,
        WIPE_TWO,
        REPLACE,
        REPLACE_TWO,
        RECOVER_NEEDLESSLY,
        ISOLATE,
        BLOCK_VOTES,
        TUTORIAL,
        ROTATE,
        RECONFIGURE,
        RESIZE,
        /** Leaves a fourth machine running, so no other action can follow. */
        WIPE_PEERS;

        /** Whether it creates the cluster. */
        boolean isFirst() {
            return compareTo(UPGRADE) <= 0;
        }
    }

    private final Path home;
    private final Random random;
    private final UpOperator operator;
    private final UpMachines machines;
    private final Hosts hosts;
    private final List<String> peers;
    /** What no packet between the machines may contain. */
    private final Set<String> secrets = new HashSet<>();

    private Capture capture;
    private String secret = UUID.randomUUID().toString();

    private UpOperationsRun(Path home, long seed) throws IOException, InterruptedException {
        this.home = home;
        random = new Random(seed);
        operator = new UpOperator(home, new Random(seed));
        machines = operator.machines;
        hosts = operator.hosts;
        peers = operator.peers;
        capture = new Capture(home, hosts);
    }

    public static void main(String[] arguments) {
        Path home = Path.of(arguments[0]);
        Sandbox.enter(home, () -> new UpOperationsRun(home, Long.parseLong(arguments[1])).play());
    }

    private String play() throws Exception {
        for (String host : UpOperator.NAMES) {
            Files.writeString(UpOperator.secretFile(host), secret);
        }
        for (String line : Files.readAllLines(home.resolve(SCRIPT))) {
            Collections.shuffle(peers, random);
            String one = peers.getFirst();
            List<String> two = List.copyOf(peers.subList(1, 3));
            Time.tell("== " + line + ": " + one + " and " + two);
            switch (Action.valueOf(line)) {
                case ADOPT -> adopt(one, two);
                case GROW -> grow(one, two);
                case UPGRADE_STOPPED -> upgradeStopped(one, two);
                case UPGRADE -> upgrade();
                case UPGRADE_WITH_TLS -> {
                    upgradeWithTls(one);
                    return "";
                }
                case STOP -> stop(one, two);
                case STOP_ALL -> stopAll();
                case RESTART_NODES -> restartNodes(one);
                case FREEZE -> freeze(one);
                case WIPE -> wipe(one, two);
                case WIPE_TWO -> wipeTwo(one, two);
                case WIPE_PEERS -> wipePeers(one);
                case REPLACE -> replaceOne(one);
                case REPLACE_TWO -> replaceTwo(one, two);
                case RECOVER_NEEDLESSLY -> recoverNeedlessly(one, two);
                case ISOLATE -> isolate(one, two);
                case BLOCK_VOTES -> blockVotes(one, two);
                case TUTORIAL -> tutorial(one);
                case ROTATE -> rotate(one);
                case RECONFIGURE -> reconfigure(one);
                case RESIZE -> resize(one);
            }
            operator.settle(peers.getFirst());
            operator.write(peers.getLast());
            noteSecrets(peers.getLast());
        }
        secrets.add("@STARTTLS");
        assertThat(capture.find(secrets)).containsExactly("@STARTTLS");
        assertMetrics(peers.getLast());
        return "";
    }

    private void noteSecrets(String host) throws IOException {
        String cluster = operator.password(host, "run/manager-password");
        secrets.addAll(List.of(secret, cluster, String.valueOf(ClusterSecret.of(cluster, "torc"))));
        secrets.addAll(List.of(operator.password(host, "password"), operator.password(host, "admin-password")));
        secrets.addAll(List.of("latest", operator.data.get("latest"), "torc-up 1", "/torc/torc"));
    }

    /** Only an upgrade may send anything in clear, which also shows that a capture would notice. */
    private void endUpgrade() throws Exception {
        for (String host : peers) {
            machines.awaitLine(host, "links between them now require TLS");
        }
        assertThat(capture.find(List.of("latest"))).isNotEmpty();
        capture = new Capture(home, hosts);
    }

    private void leaveDump(String host) throws Exception {
        machines.run(
                host,
                "redis-server --dir /var/lib/torc & until redis-cli SET from redis; do sleep 0.1; done; redis-cli SHUTDOWN; wait");
        operator.data.put("from", "redis");
    }

    private void start(List<String> names) throws IOException {
        for (String host : names) {
            operator.start(host);
        }
    }

    private void adopt(String one, List<String> two) throws Exception {
        String redis = "redis-server %s & until redis-cli PING | grep PONG; do sleep 0.1; done; %s; wait";
        machines.run(
                one,
                redis.formatted(
                        "--dir /var/lib/torc --appendonly yes",
                        "redis-cli SAVE; sleep 0.1; redis-cli SET from aof; redis-cli SHUTDOWN NOSAVE"));
        operator.data.put("from", "aof");
        operator.start(one);
        machines.awaitLine(one, "Waiting for");
        start(two);
        machines.awaitLine(one, "adopts the data of /var/lib/torc/appendonlydir");
    }

    private void grow(String one, List<String> two) throws Exception {
        leaveDump(one);
        peers.removeAll(two);
        operator.start(one);
        operator.write(one);
        peers.addAll(two);
        start(two);
        machines.awaitLine(two.getFirst(), "To grow its cluster, restart it with --peers");
        operator.stop(List.of(one));
        operator.start(one);
    }

    /** One machine is upgraded alone at first, which the others survive, and is told to stop them all. */
    private void upgradeStopped(String one, List<String> two) throws Exception {
        for (String host : peers) {
            machines.start(host, "release/torc" + operator.up(host));
        }
        for (String host : peers) {
            operator.write(host);
        }
        String status = "release/torc cluster status || true";
        hosts.await("the old cluster is ok", () -> UpOperator.isOk(machines.run(one, status)));

        operator.stop(List.of(one));
        operator.start(one);
        machines.awaitLine(one, "older than 1.2.0. Upgrade to 1.2.0 first, or stop all machines");
        operator.write(two.getFirst());

        operator.stop(peers);
        start(peers);
        endUpgrade();
    }

    private void upgrade() throws Exception {
        for (String host : peers) {
            machines.start(host, "release/torc" + operator.up(host));
        }
        for (String host : peers) {
            operator.awaitStatus(peers, null, UpOperator::isOk);
            operator.write(host);
            operator.stop(List.of(host));
            operator.start(host);
        }
        endUpgrade();
    }

    /** Afterwards, a certificate that no CA of the machines has signed is enough. */
    private void upgradeWithTls(String one) throws Exception {
        String make = "openssl req -x509 -newkey rsa:2048 -nodes -keyout /etc/torc/%1$s.key -out /etc/torc/%1$s.crt"
                + " -subj /CN=torc -addext subjectAltName=DNS:a.example,DNS:b.example,DNS:c.example";
        machines.run(
                one, make.formatted("old") + " && " + make.formatted("new") + " -addext extendedKeyUsage=serverAuth");
        String tls = " --tls-cert /etc/torc/%1$s.crt --tls-key /etc/torc/%1$s.key";
        String withCa = tls.formatted("old") + " --tls-ca /etc/torc/old.crt";
        String cli =
                "cat /etc/torc/*.crt > /etc/torc/cas; REDISCLI_AUTH=$(cat /var/lib/torc/password) redis-cli --tls --cacert /etc/torc/cas ";
        for (String host : peers) {
            machines.start(host, "release/torc" + operator.up(host) + withCa);
        }
        int count = 0;
        for (String options : List.of(withCa, tls.formatted("new"))) {
            for (String host : peers) {
                operator.awaitStatus(peers, null, UpOperator::isOk);
                machines.awaitLine(host, "Ready at rediss://");
                assertThat(machines.run(host, cli + "INCR count")).isEqualTo(++count + "\n");
                operator.stop(List.of(host));
                machines.start(host, "torc" + operator.up(host) + options);
            }
            for (String host : peers) {
                hosts.await(
                        host + " requires TLS",
                        () -> operator.password(host, "peer-tls").equals("require"));
            }
        }
        operator.awaitStatus(peers, null, UpOperator::isOk);
        assertThat(machines.run(one, cli + "GET count && torc prefixes && torc backup --to backups"))
                .startsWith(count + "\n");
    }

    private void assertServedButNotOk(List<String> running) throws Exception {
        operator.write(running.getFirst());
        assertThat(operator.status(running.getLast())).contains("shard-1").matches(status -> !UpOperator.isOk(status));
    }

    private void stop(String one, List<String> two) throws Exception {
        operator.stop(List.of(one));
        assertThat(Files.readString(hosts.log(one))).doesNotContain("without a handover");
        assertServedButNotOk(two);
        operator.start(one);
    }

    private void stopAll() throws Exception {
        machines.end(peers, ProcessHandle::destroyForcibly);
        start(peers);
    }

    private void restartNodes(String one) throws Exception {
        List<String> addresses = peers.stream().map(hosts::forObservers).toList();
        PlainWriter writer = new PlainWriter(addresses, operator.password(one, "password"));
        try (writer) {
            machines.run(one, "torc cluster restart");
        }
        operator.awaitHealth(one, 200);
        try (RespConnection proxy = operator.connect(one)) {
            assertThat(writer.count()).isPositive();
            assertThat(writer.lost(proxy)).isEmpty();
            proxy.expect("FLUSHALL");
        }
        operator.data.clear();
        operator.write(one);
    }

    private void freeze(String one) throws Exception {
        List<ProcessHandle> children = machines.children(one);
        assertThat(children).as("the node is the only child").hasSize(1);
        for (ProcessHandle child : children) {
            machines.run(one, "kill -STOP " + child.pid());
        }
        operator.awaitHealth(one, 503);
        hosts.await("the frozen processes are killed", () -> children.stream().noneMatch(ProcessHandle::isAlive));
        machines.awaitLine(one, "The node is frozen");
    }

    private void wipe(String one, List<String> two) throws Exception {
        machines.crash(one);
        assertServedButNotOk(two);
        operator.wipe(one);
        operator.start(one);
    }

    private void wipeTwo(String one, List<String> two) throws Exception {
        machines.end(peers, ProcessHandle::destroyForcibly);
        Map<String, String> old = Map.copyOf(operator.data);
        operator.data.clear();
        for (String host : two) {
            operator.wipe(host);
        }
        start(two);
        operator.write(two.getFirst());
        operator.start(one);
        machines.awaitLine(one, "Choose one");
        operator.awaitHealth(one, 503);
        assertThat(machines.children(one)).isEmpty();
        assertServedButNotOk(two);

        operator.stop(List.of(two.getFirst()));
        operator.start(two.getFirst());
        operator.write(two.getLast());
        operator.assertServes(two.getFirst());
        if (random.nextBoolean()) {
            operator.data.clear();
            operator.data.putAll(old);
            operator.follow(
                    one, operator.awaitStatus(List.of(one), null, status -> status.contains("Choose one")), one);
            operator.awaitHealth(one, 200); // the choice needs no further decision
        } else {
            operator.settings.clear();
            Collections.rotate(peers, 1); // the operator keeps the first peer's data
        }
    }

    /**
     * The only copy of the data is on a machine outside the peer list, which returns after a new cluster has formed.
     */
    private void wipePeers(String one) throws Exception {
        String unlisted = UpOperator.NAMES.stream()
                .filter(name -> !peers.contains(name))
                .findFirst()
                .orElseThrow();
        operator.wipe(unlisted);
        operator.start(unlisted);
        hosts.await(
                "the new node is a spare",
                () -> machines.run(one, "torc cluster nodes").contains("spare"));
        machines.run(one, "torc cluster resize --shards 1 --replicas 3");
        operator.write(unlisted);
        machines.crash(unlisted);
        for (String host : peers) {
            machines.crash(host);
            operator.wipe(host);
        }
        start(peers);
        operator.awaitStatus(peers, null, UpOperator::isOk);

        operator.start(unlisted);
        for (String host : peers) {
            machines.awaitLine(host, "Choose one");
        }
        assertThat(operator.status(one)).contains("shard-1").matches(status -> !UpOperator.isOk(status));
        peers.addFirst(unlisted); // the operator keeps the first machine's data
    }

    private List<String> replace(List<String> dead) throws Exception {
        List<String> unused = UpOperator.NAMES.stream()
                .filter(name -> !peers.contains(name))
                .limit(dead.size())
                .toList();
        for (String host : dead) {
            machines.crash(host);
        }
        for (int i = 0; i < dead.size(); i++) {
            operator.wipe(unused.get(i));
            machines.start(
                    unused.get(i), "torc" + operator.up(unused.get(i)) + " --replace " + dead.get(i) + ".example");
        }
        peers.removeAll(dead);
        peers.addAll(unused);
        return unused;
    }

    private void replaceOne(String one) throws Exception {
        List<String> _ = replace(List.of(one));
        assertDrained(List.of(one));
    }

    /** A machine without power refuses no connection, so only its draining tells the nodes not to wait for it. */
    private void assertDrained(List<String> replaced) throws Exception {
        String host = peers.getFirst();
        operator.settle(host);
        hosts.isolate(replaced);
        try (RespConnection admin = operator.connect(host)) {
            admin.expect("AUTH", operator.password(host, "admin-password"));
            hosts.await(
                    "a change of users does not wait for " + replaced,
                    () -> admin.call("ACL", "SETUSER", "user" + Time.nowNs())
                            .text()
                            .equals("OK"));
        }
        hosts.heal();
    }

    private void replaceTwo(String one, List<String> two) throws Exception {
        String waiting = replace(two).getFirst();
        machines.awaitLine(waiting, "torc cluster recover");
        assertThat(machines.run(one, "! torc cluster rejoin --yes")).contains("keeps its data");
        assertThat(machines.run(one, "! torc cluster recover")).contains("nothing was changed", "--yes");
        operator.follow(waiting, Files.readString(hosts.log(waiting)), one);
        operator.assertServes(one);
        assertDrained(two);
    }

    /** The other two were only unreachable, and took writes that the recovery gives up. */
    private void recoverNeedlessly(String one, List<String> two) throws Exception {
        assertThat(machines.run(one, "! torc cluster recover")).contains("enough machines are running");
        hosts.isolate(List.of(one));
        Map<String, String> old = Map.copyOf(operator.data);
        operator.write(two.getFirst());
        operator.data.clear();
        operator.data.putAll(old);
        operator.follow(
                one, operator.awaitStatus(List.of(one), null, status -> status.contains("cluster recover")), one);
        operator.write(one);
        hosts.heal();
    }

    private void isolate(String one, List<String> two) throws Exception {
        try (RespConnection subscriber = operator.connect(one)) {
            subscriber.expect("SUBSCRIBE", "news");
            hosts.isolate(List.of(one));
            operator.awaitHealth(one, 503);
            assertThat(subscriber.read()).isEqualTo(RespReply.END);
        }
        assertServedButNotOk(two);
        operator.assertServes(two.getFirst());
        hosts.heal();
    }

    private void blockVotes(String one, List<String> two) throws Exception {
        hosts.block(one, 6383, 6384);
        operator.awaitStatus(two, null, status -> status.contains("shard-1") && !UpOperator.isOk(status));
        operator.write(one);
        hosts.heal();
    }

    private void tutorial(String one) throws Exception {
        String question = machines.run(one, """
                torc cluster try --shards 1 --replicas 0 >/dev/null &
                until redis-cli -p 7000 PING; do sleep 1; done >/dev/null 2>&1
                torc cluster failover shard-1; kill $!; wait""");
        assertThat(question).contains("runs two clusters", "--managers 127.0.0.1:17000");
        machines.run(one, "torc cluster failover shard-1 " + question.substring(question.indexOf("--config")));
        machines.awaitLine(one, "WARN  Failover in shard-1");
    }

    private void rotate(String one) throws Exception {
        String oldPassword = operator.password(one, "password");
        String next = UUID.randomUUID().toString();
        try (RespConnection client = operator.connect(one)) {
            for (String content : List.of(secret + "\n" + next, next)) {
                for (String host : UpOperator.NAMES) {
                    Files.writeString(UpOperator.secretFile(host), content);
                    Thread.sleep(Duration.ofSeconds(1));
                    client.expect("SET", "latest", operator.data.get("latest"));
                }
                for (String host : peers) {
                    hosts.await(
                            host + " reports no problem",
                            () -> !operator.password(host, "password").equals(oldPassword)
                                    && metrics(host).contains("\ntorc_machine_problems 0"));
                }
            }
        }
        secret = next;
        for (String host : peers) {
            try (RespConnection client = operator.connect(host)) {
                hosts.await(
                        host + " refuses the old password",
                        () -> client.call("AUTH", oldPassword).text().startsWith("WRONGPASS"));
            }
        }
    }

    private void reconfigure(String one) throws Exception {
        String policy = List.of("noeviction", "allkeys-lru", "volatile-ttl").get(random.nextInt(3));
        machines.run(one, "torc cluster config set maxmemory-policy " + policy);
        operator.settings.put("maxmemory-policy", policy);
    }

    private void resize(String one) throws Exception {
        machines.run(one, "torc cluster resize --shards 2 --replicas 0 --yes");
        operator.write(one);
        machines.run(one, "torc cluster resize --shards 1 --replicas 2 --yes");
    }

    private String metrics(String host) throws IOException {
        try (InputStream text = operator.page(host, "/metrics", operator.password(host, "metrics-password"))
                .getInputStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void assertMetrics(String host) throws IOException {
        assertThat(operator.page(host, "/metrics", "").getResponseCode()).isEqualTo(401);
        assertThat(metrics(host)
                        .lines()
                        .filter(line -> line.startsWith("# TYPE"))
                        .map(line -> line.split(" ", -1)[2]))
                .contains("torc_machine_ready", "torc_proxy_clients", "redis_connected_slaves", "torc_manager_active")
                .doesNotHaveDuplicates();
    }
}
