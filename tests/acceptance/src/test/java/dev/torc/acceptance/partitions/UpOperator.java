package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.cluster.TryPlan;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operator of three {@code torc up} machines who knows only what {@code torc cluster status} prints, and an
 * application that checks its data whenever that says "ok".
 */
final class UpOperator {
    static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    private static final Duration LOSS_BOUND = Duration.ofSeconds(1);
    private static final Pattern OK = Pattern.compile("(?m)^\\W*shard-1\\W+ok\\b");
    private static final Pattern ON_MACHINE = Pattern.compile(" on (\\w)\\.example:6379: (torc .*)");
    private static final Pattern CONTINUE =
            Pattern.compile("(?m)^ +(torc cluster continue shard-1(?: --with \\S+)?) {2}");

    final UpMachines machines;
    final Hosts hosts;
    final List<String> peers = new ArrayList<>(NAMES.subList(0, 3));
    final Map<String, String> data = new TreeMap<>();
    final Map<String, String> settings = new TreeMap<>();
    private final Random random;

    UpOperator(Path home, Random random) throws IOException {
        this.random = random;
        machines = new UpMachines(home, NAMES);
        hosts = machines.hosts;
    }

    static Path secretFile(String host) {
        return Path.of("/etc/torc/secret-" + host);
    }

    /** Returns the arguments of {@code torc} that start a machine. */
    String up(String host) {
        return " up --peers %s --address %s.example --secret-file %s"
                .formatted(
                        peers.stream().map(peer -> peer + ".example").collect(Collectors.joining(",")),
                        host,
                        secretFile(host));
    }

    void start(String host) throws IOException {
        machines.start(host, "torc" + up(host));
    }

    void stop(List<String> names) throws InterruptedException {
        machines.end(names, ProcessHandle::destroy);
    }

    void wipe(String host) throws IOException {
        TryPlan.delete(Files.createDirectories(machines.disk(host)));
    }

    String status(String host) throws IOException, InterruptedException {
        return machines.run(host, "torc cluster status || true");
    }

    static boolean isOk(String status) {
        return OK.matcher(status).find();
    }

    /** Polls slowly, because each status starts a JVM. Follows the advice meanwhile, unless the favorite is null. */
    String awaitStatus(List<String> asked, @Nullable String favorite, Predicate<String> condition)
            throws InterruptedException {
        AtomicReference<String> status = new AtomicReference<>("");
        hosts.await(() -> "this status changes:\n" + status.get(), () -> {
            String host = asked.get(random.nextInt(asked.size()));
            status.set(status(host));
            if (condition.test(status.get())) {
                return true;
            }
            if (favorite != null) {
                follow(host, status.get(), favorite);
            }
            Thread.sleep(Duration.ofSeconds(3));
            return false;
        });
        return status.get();
    }

    /** Types the commands that a text suggests. Given a choice, it keeps the favorite machine's data. */
    void follow(String host, String advice, String favorite) throws IOException, InterruptedException {
        boolean applies = true;
        for (String line : advice.lines().toList()) {
            if (line.contains("To keep the data of")) {
                applies = line.contains(favorite + ".example")
                        || line.contains(hosts.address(favorite) + ",")
                        || (host.equals(favorite) && line.contains("this machine"));
            }
            Matcher command = ON_MACHINE.matcher(line);
            if (applies && command.find()) {
                type(command.group(1), command.group(2) + " --yes");
            }
        }
        Matcher decision = CONTINUE.matcher(advice);
        if (decision.find()) {
            type(host, decision.group(1));
        }
    }

    /** Advice may be outdated by now. Torc must refuse it then, which the check of the data would notice. */
    private void type(String host, String command) throws IOException, InterruptedException {
        Time.tell(host + "$ " + command + "\n"
                + machines.run(host, command + " || true").stripTrailing());
    }

    /** Follows the advice until the status is "ok", and checks that it is true. */
    void settle(String favorite) throws Exception {
        awaitStatus(peers, favorite, UpOperator::isOk);
        Time.tell("ok");
        for (String host : peers) {
            try (RespConnection node = connect(host, 6380, "admin-password")) {
                node.expect("READONLY");
                assertData(node, host + "'s node");
                settings.forEach((name, value) -> assertThat(
                                node.expect("CONFIG", "GET", name).get(name).text())
                        .isEqualTo(value));
            }
        }
        for (String host : peers) {
            assertServes(host);
        }
    }

    void assertServes(String host) throws Exception {
        awaitHealth(host, 200);
        try (RespConnection proxy = connect(host)) {
            assertData(proxy, host + "'s proxy");
        }
    }

    private void assertData(RespConnection server, String name) {
        Map<String, String> found = new TreeMap<>();
        server.expect("KEYS", "*")
                .items()
                .forEach(key ->
                        found.put(key.text(), server.expect("GET", key.text()).text()));
        assertThat(found).as(name).isEqualTo(data);
    }

    /** Adds and overwrites keys as soon as a machine takes writes, and waits until no failover may lose them. */
    void write(String host) throws InterruptedException {
        String value = Long.toString(Time.nowNs());
        hosts.await(host + " takes writes", () -> {
            try (RespConnection proxy = connect(host)) {
                return proxy.call("MSET", "latest", value, "key:" + value, value)
                        .text()
                        .equals("OK");
            }
        });
        data.putAll(Map.of("latest", value, "key:" + value, value));
        Thread.sleep(LOSS_BOUND);
    }

    void awaitHealth(String host, int status) throws InterruptedException {
        hosts.await(
                host + "'s health is " + status,
                () -> page(host, "/health/ready", "").getResponseCode() == status);
    }

    HttpURLConnection page(String host, String path, String password) throws IOException {
        URLConnection page = URI.create("http://" + hosts.forObservers(host) + ":16379" + path)
                .toURL()
                .openConnection();
        page.setRequestProperty("Authorization", "Bearer " + password);
        page.setReadTimeout(60_000);
        return (HttpURLConnection) page;
    }

    RespConnection connect(String host) throws IOException {
        return connect(host, 6379, "password");
    }

    private RespConnection connect(String host, int port, String passwordFile) throws IOException {
        RespConnection connection = new RespConnection(hosts.forObservers(host), port, 120_000);
        connection.call("AUTH", password(host, passwordFile));
        return connection;
    }

    String password(String host, String file) throws IOException {
        return Files.readString(machines.disk(host).resolve(file)).strip();
    }
}
