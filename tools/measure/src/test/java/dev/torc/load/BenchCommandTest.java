package dev.torc.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FakeServer;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.store.hashing.Slots;
import dev.torc.terminal.CommandRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Large
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class BenchCommandTest {
    @TempDir
    private Path directory = Path.of("");

    private static CommandRunner bench(FakeServer server, String arguments) {
        return CommandRunner.run(
                new BenchCommand(), ("--server 127.0.0.1:" + server.port() + " " + arguments).split(" "));
    }

    private static double number(String json, String name) {
        Matcher member =
                Pattern.compile("\"" + Pattern.quote(name) + "\":([-0-9.eE]+)").matcher(json);
        assertThat(member.find()).as("%s in %s", name, json).isTrue();
        return Double.parseDouble(member.group(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-c 1 -P 1", "-c 7 -P 3", "-c 3 --threads 2 -P 100", "-c 50 --threads 3 -P 1 --rate 20000"})
    void exactlyTheAskedRequestsAreSent(String shape) throws IOException {
        try (FakeServer server = new FakeServer()) {
            CommandRunner run = bench(server, shape + " -n 1001 --mix get:1,set:1 --keys 50 --json");
            assertThat(run.err()).isEmpty();
            assertThat(run.exitCode()).isZero();
            assertThat(server.seen()).hasSize(1001);
            assertThat(number(run.out(), "count")).isEqualTo(1001);
            long sets = server.seen().stream()
                    .filter(words -> words.getFirst().equals("SET"))
                    .count();
            assertThat(sets).isBetween(400L, 600L);
        }
    }

    @Test
    void loadingSetsEveryKeyOnceBeforeTheRun() throws IOException {
        try (FakeServer server = new FakeServer()) {
            CommandRunner run = bench(
                    server,
                    "--load --keys 1003 -n 500 -c 4 --threads 3 --mix get --value-size 10-20 --key-pattern a##### ");
            assertThat(run.exitCode()).isZero();
            List<List<String>> seen = server.seen();
            assertThat(seen).hasSize(1503);
            assertThat(seen.subList(0, 1003)).allMatch(words -> words.getFirst().equals("SET"));
            assertThat(seen.subList(1003, 1503))
                    .allMatch(words -> words.getFirst().equals("GET"));
            Map<String, Integer> entries = server.entries();
            assertThat(entries.size()).isEqualTo(1003);
            assertThat(entries.keySet()).contains("a00000", "a01002");
            assertThat(entries.values()).allMatch(size -> size >= 10 && size <= 20);
            assertThat(run.out()).contains("get", "500", "p99.99").doesNotContain("error:");
        }
    }

    private static int slot(List<String> words) {
        return Slots.of(words.get(1).getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void inAClusterEachKeyGoesToItsPrimary() throws IOException {
        try (FakeServer one = new FakeServer();
                FakeServer two = new FakeServer()) {
            // The first one says that the second has all slots from 5000 on. Those from 10000 on have just moved back.
            String slots = "*2 *3 :0 :4999 *2 +127.0.0.1 :%s *4 :5000 :16383 *2 + :%s *2 +127.0.0.1 :1 "
                    .formatted(one.port(), two.port())
                    .replace(" ", "\r\n");
            one.answer(words -> words.getFirst().equals("CLUSTER") ? slots : null);
            two.answer(words -> words.size() > 1 && slot(words) >= 10_000
                    ? "-MOVED " + slot(words) + " 127.0.0.1:" + one.port() + "\r\n"
                    : null);
            CommandRunner run =
                    bench(one, "--cluster --load --keys 500 -n 2000 -c 3 --threads 2 -P 4 --mix get,set --json");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(number(run.out(), "count")).isEqualTo(2000);
            assertThat(one.seen().stream().filter(words -> !words.getFirst().equals("CLUSTER")))
                    .isNotEmpty()
                    .allMatch(words -> slot(words) < 5_000 || slot(words) >= 10_000);
            assertThat(two.seen()).isNotEmpty().allMatch(words -> slot(words) >= 5_000);
            assertThat(two.entries().keySet()).hasSizeGreaterThan(80);
            // Whoever asked before the answer was there was refused too.
            assertThat(two.seen().stream().filter(words -> slot(words) >= 10_000))
                    .hasSizeLessThan(300);
        }
    }

    private static String allSlotsAt(FakeServer primary) {
        return "*1 *3 :0 :16383 *2 +127.0.0.1 :%s ".formatted(primary.port()).replace(" ", "\r\n");
    }

    private static String moved(List<String> words, FakeServer to) {
        return "-MOVED " + slot(words) + " :" + to.port() + "\r\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"-c 1 -P 1", "-c 3 --threads 2 -P 8", "-c 2 -P 4 --rate 20000", "-c 1 --value-size 100k"})
    void aRedirectedRequestIsRepeatedAtAPrimaryThatWasUnknown(String shape) throws IOException {
        try (FakeServer old = new FakeServer();
                FakeServer next = new FakeServer();
                FakeServer last = new FakeServer()) {
            // The slots move before the keys are loaded, and again before they are read.
            old.answer(words -> switch (words.getFirst()) {
                case "CLUSTER" -> allSlotsAt(old);
                case "PING" -> null;
                default -> moved(words, next);
            });
            next.answer(words -> words.getFirst().equals("GET") ? moved(words, last) : null);
            CommandRunner run = bench(old, shape + " --cluster --load --keys 200 -n 600 --mix get --json");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(next.entries()).hasSize(200);
            assertThat(last.seen()).hasSize(600);
            assertThat(number(run.out(), "count")).isEqualTo(600);
            assertThat(number(run.out(), "errors")).isZero();
            assertThat(number(run.out(), "redirects"))
                    .isPositive()
                    .isLessThan(300)
                    .isEqualTo(next.seen().size() - 200.0);
        }
    }

    @Test
    void endlessRedirectsBecomeAnError() throws IOException {
        try (FakeServer node = new FakeServer()) {
            node.answer(words -> switch (words.getFirst()) {
                case "CLUSTER" -> allSlotsAt(node);
                case "PING" -> null;
                default -> moved(words, node);
            });
            CommandRunner run = bench(node, "--cluster --keys 1 -n 10 -c 1 --mix get");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.out()).contains("followed 50 redirects", "10 × error: MOVED");
        }
    }

    @Test
    void theServerIsNamedAsInOtherCommands() throws IOException {
        try (FakeServer server = new FakeServer()) {
            server.answer(words -> words.getFirst().equals("AUTH") ? "+OK\r\n" : null);
            String address = "://ann:se%63ret@127.0.0.1:" + server.port();
            CommandRunner run = CommandRunner.run(new BenchCommand(), "--server=redis" + address, "-n1", "-c1");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.out()).doesNotContain("ann:");
            assertThat(server.seen().getFirst()).containsExactly("AUTH", "ann", "secret");
        }
    }

    @Test
    void aServerWithoutAClusterSaysSo() throws IOException {
        try (FakeServer server = new FakeServer()) {
            CommandRunner run = bench(server, "--cluster -n 10");
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.err()).contains("127.0.0.1:" + server.port() + ": ERR unknown command 'CLUSTER'");
        }
    }

    @Test
    void aValueLargerThanTheBufferIsSentWhole() throws IOException {
        try (FakeServer server = new FakeServer()) {
            CommandRunner run = bench(server, "-n 20 -c 2 -P 5 --mix set --value-size 1m --keys 3");
            assertThat(run.exitCode()).isZero();
            assertThat(server.seen()).hasSize(20).allMatch(words -> words.get(2).equals("1048576"));
        }
    }

    @Test
    void missesAndErrorsAreCounted() throws IOException {
        try (FakeServer server = new FakeServer()) {
            CommandRunner run = CommandRunner.run(
                    new BenchCommand(),
                    "--server",
                    "127.0.0.1:" + server.port(),
                    "-n",
                    "300",
                    "--mix",
                    "get",
                    "--command",
                    "2 NOSUCH __key__",
                    "--json");
            assertThat(run.exitCode()).isZero();
            double errors = number(run.out(), "errors");
            assertThat(errors).isBetween(150.0, 250.0);
            assertThat(number(run.out(), "nulls")).isEqualTo(300 - errors);
            assertThat(run.out()).contains("\"ERR unknown command 'NOSUCH'\":" + (int) errors);
        }
    }

    @Test
    void aRunEndsWhenItsTimeIsUp() throws IOException {
        try (FakeServer server = new FakeServer()) {
            CommandRunner run = bench(server, "-d 0.3 -c 2 --json");
            assertThat(run.exitCode()).isZero();
            assertThat(number(run.out(), "elapsed_s")).isGreaterThan(0.2);
            assertThat(number(run.out(), "count")).isPositive();
        }
    }

    /**
     * The server stops for 400 ms once; at 1000 requests a second about 400 requests were due meanwhile, not just one.
     */
    @Test
    void atARateAStallIsChargedToEveryRequestThatWasDueMeanwhile() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        try (FakeServer server = new FakeServer().answer(words -> {
            if (words.getFirst().equals("GET") && calls.incrementAndGet() == 300) {
                sleep(400);
            }
            return null;
        })) {
            CommandRunner atRate = bench(server, "-c 1 --rate 1000 -n 1000 --mix get --json");
            // A quarter of all requests waited 150 ms or longer; a client that only times what it sends would see one.
            assertThat(number(atRate.out(), "p90_us")).isGreaterThan(150_000);

            calls.set(0);
            CommandRunner closed = bench(server, "-c 1 -n 1000 --mix get --json");
            assertThat(number(closed.out(), "p90_us")).isLessThan(100_000);
            assertThat(number(closed.out(), "max_us")).isGreaterThan(390_000);
        }
    }

    @Test
    void aRateThatTheServerCannotKeepIsTold() throws IOException {
        try (FakeServer server = new FakeServer().answer(words -> {
            if (words.getFirst().equals("GET")) {
                sleep(5);
            }
            return null;
        })) {
            CommandRunner run = bench(server, "-c 1 --rate 2000 -d 0.5 --mix get");
            assertThat(run.exitCode()).isZero();
            assertThat(run.out()).contains("did not keep up").contains("were never sent");
        }
    }

    @Test
    void aLostConnectionFailsTheRun() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        try (FakeServer server = new FakeServer()) {
            server.answer(words -> {
                if (words.getFirst().equals("GET") && calls.incrementAndGet() == 50) {
                    drop(server);
                }
                return null;
            });
            CommandRunner run = bench(server, "-c 2 -n 100000 --mix get");
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.err()).startsWith("torc bench: 127.0.0.1:" + server.port() + ": connection lost");
        }
    }

    @Test
    void aServerThatStopsAnsweringFailsTheRun() throws IOException {
        try (FakeServer server =
                new FakeServer().answer(words -> words.getFirst().equals("GET") ? "" : null)) {
            CommandRunner run = bench(server, "-c 3 -n 10 --mix get --timeout 1");
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.err()).contains("no reply for 1 s, 3 requests unanswered");
        }
    }

    @Test
    void noServerFailsTheRun() throws IOException {
        int free = FreePort.find();
        CommandRunner run = CommandRunner.run(new BenchCommand(), "--server", "127.0.0.1:" + free);
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).isEqualToIgnoringNewLines("torc bench: 127.0.0.1:" + free + ": connection refused");
    }

    @Test
    void aRealServerIsDrivenOverAUnixSocketInResp3() {
        Path socket = directory.resolve("redis.sock");
        try (RedisServer _ = RedisServer.start(directory, "--save", "", "--unixsocket", socket.toString())) {
            String mix = "get,set,setex,getset,append,incr,del,exists,expire,ttl,mget3,mset2,ping";
            CommandRunner run = CommandRunner.run(
                    new BenchCommand(),
                    ("--resp3 --json --load --warm-up 0.1 -n 5000 -c 5 -P 7 --keys 100 --distribution zipf --mix " + mix
                                    + " --socket " + socket)
                            .split(" "));
            assertThat(run.err()).isEmpty();
            assertThat(number(run.out(), "count")).isEqualTo(5000);
            assertThat(number(run.out(), "errors")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-c 0",
                "--threads 60",
                "-P 0",
                "-n 0",
                "-d 0",
                "--keys 0",
                "--mix nothing",
                "--value-size x",
                "--distribution x",
                "--poisson",
                "--protocol gopher",
                "--nonsense"
            })
    void wrongOptionsAreUsageErrors(String arguments) {
        CommandRunner run = CommandRunner.run(new BenchCommand(), arguments.split(" "));
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).isNotEmpty();
    }

    @Test
    void helpShowsEveryOptionAndEndsWell() {
        CommandRunner run = CommandRunner.run(new BenchCommand(), "--help");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("--rate", "--distribution", "hotspot[:KEYS%", "Exit code");
    }

    private static void drop(FakeServer server) {
        try {
            server.dropConnections();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void theFirstNodeThatAnswersGetsTheLoadInTheNamedDatabase() throws IOException {
        try (FakeServer server = new FakeServer()) {
            server.answer(words -> words.getFirst().equals("SELECT") ? "+OK\r\n" : null);
            String dead = "127.0.0.1:" + FreePort.find();
            String both = "--server=" + dead + ",127.0.0.1:" + server.port() + "/3";
            CommandRunner run = CommandRunner.run(new BenchCommand(), both, "-n1", "-c1", "--mix=get");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(server.seen().reversed().get(1)).containsExactly("SELECT", "3");
            assertThat(server.seen().getLast()).startsWith("GET");
            assertThat(CommandRunner.run(new BenchCommand(), both, "--protocol=memcached")
                            .err())
                    .startsWith("--server names a database");
            assertThat(CommandRunner.run(new BenchCommand(), "--server=" + dead + "," + dead)
                            .err())
                    .contains(dead + ": connection refused; " + dead);
        }
    }
}
