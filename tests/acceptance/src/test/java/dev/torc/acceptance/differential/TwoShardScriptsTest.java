package dev.torc.acceptance.differential;

import static dev.torc.acceptance.sessions.SessionCluster.ADMIN_PASSWORD;
import static dev.torc.acceptance.sessions.SessionCluster.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.sessions.SessionCluster;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares Redis with a proxy for two shards. Each reply is Redis's, or a refusal that the manual lists. */
@Large
class TwoShardScriptsTest {
    private static final long SEED = Long.getLong("torc.seed", 1);

    /** These files are about a server's own connections and process, for which the proxy describes itself. */
    private static final Set<String> FILES_LEFT_OUT = Set.of("client", "debug", "info", "tracking");

    /** Each of these scripts meets a difference that the manual lists, or depends on a refused command. */
    private static final Set<String> SCRIPTS_LEFT_OUT = Set.of(
            "without active expiry a key stays until a command asks for it",
            "commands about the server",
            "scripts that only read",
            "a library keeps its variables for all clients",
            "CLIENT LIST in a transaction",
            "MONITOR shows the commands, then EXEC",
            "CLIENT REPLY in a transaction",
            "what a user may do",
            "ACL LOG",
            "LATENCY HISTOGRAM",
            "statistics of errors and commands",
            "what a subscriber may send",
            "idempotent XADD");

    /** After refused commands, this step has several members to choose from. */
    private static final String RANDOM_STEP = "> SPOP s";

    /** A pattern for the names of files, to run some only. */
    private static final String WANTED =
            System.getProperty("torc.differential.scripts", Effort.of(".*events|functions|pubsub|scripts", ".*"));

    private static final Pattern MESSAGE_START = Pattern.compile("[*>][234]\\\\r\\\\n");

    /** @param nodes connections to the primaries, because the proxy refuses DEBUG */
    private record WithLogin(String name, int port, List<RespConnection> nodes) implements ServerUnderTest {
        @Override
        public String host() {
            return HOST;
        }

        @Override
        public RespConnection connect(int timeoutMs) throws IOException {
            return logIn(port, timeoutMs);
        }

        private static RespConnection logIn(int port, int timeoutMs) throws IOException {
            RespConnection connection = new RespConnection(HOST, port, timeoutMs);
            connection.expect("AUTH", ADMIN_PASSWORD);
            return connection;
        }

        @Override
        public RespReply digest(RespConnection connection, int db, String key) {
            for (RespConnection node : nodes) {
                node.expect("SELECT", Integer.toString(db));
                if (!node.call("EXISTS", key).isError()) {
                    return ServerUnderTest.super.digest(node, db, key);
                }
            }
            return ServerUnderTest.super.digest(connection, db, key);
        }

        @Override
        public void close() {
            nodes.forEach(RespConnection::close);
        }
    }

    @Test
    void eachReplyIsRedissOrAListedRefusal(@TempDir Path home) throws IOException {
        try (ProcessServer redis = Oracle.REDIS.start();
                SessionCluster cluster = new SessionCluster(home, "maxmemory 0", "enable-debug-command yes")) {
            cluster.addShard(0);
            try (RespConnection control = redis.connect(60_000)) {
                control.expect("CONFIG", "SET", "requirepass", ADMIN_PASSWORD);
            }
            List<RespConnection> nodes = new ArrayList<>();
            for (int port : cluster.portsOfPrimaries()) {
                nodes.add(WithLogin.logIn(port, 60_000));
            }
            Differences differences = Differences.documented();
            List<String> failures = new ArrayList<>();
            try (Duel duel = new Duel(
                    new WithLogin(redis.name(), redis.port(), List.of()),
                    new WithLogin("the proxy", cluster.port(0), nodes),
                    differences)) {
                for (long seed = SEED; seed < SEED + Effort.of(10, 100); seed++) {
                    String source = "-Dtorc.seed=" + seed;
                    duel.runUnlessRefused(randomSteps(seed), Script.Session.RESP3, differences::isRefusal)
                            .forEach(mismatch -> failures.add(source + ": " + mismatch));
                }
                for (String file : files()) {
                    for (Script script : ScriptReader.read(file + ".script")) {
                        if (script.oracle() == Oracle.REDIS && !SCRIPTS_LEFT_OUT.contains(script.name())) {
                            List<Mismatch> found = duel.runUnlessRefused(
                                    stepsOf(script), script.sessions().getLast(), differences::isRefusal);
                            withoutReorderedEvents(found)
                                    .forEach(mismatch -> failures.add(script.source() + ": " + mismatch));
                        }
                    }
                }
            }
            assertThat(failures).isEmpty();
        }
    }

    private static List<Step> randomSteps(long seed) {
        return new CommandGenerator(seed, System.currentTimeMillis() / 1000, CommandGenerator.THEMES)
                .sequence(40).stream()
                        .<Step>map(words -> new Step.Call("a", Step.Match.EXACT, words))
                        .toList();
    }

    private static List<String> files() {
        return ScriptsTest.FILES.stream()
                .filter(file -> file.matches(WANTED) && !FILES_LEFT_OUT.contains(file))
                .toList();
    }

    private static List<Step> stepsOf(Script script) {
        if (script.steps().stream().anyMatch(step -> step.toString().matches("[a-z]?> CONFIG SET maxmemory 1( .*)?"))) {
            return List.of(); // each shard has its own limit
        }
        return SessionSteps.of(script).stream()
                .filter(step -> !step.toString().equals(RANDOM_STEP))
                .toList();
    }

    /** Removes the mismatches with events if both servers have sent the same ones, because shards do not take turns. */
    private static List<Mismatch> withoutReorderedEvents(List<Mismatch> mismatches) {
        List<Mismatch> ofEvents = mismatches.stream()
                .filter(mismatch -> mismatch.expected().contains("message\\r\\n")
                        && mismatch.expected().matches(".*__(sub)?key.*"))
                .toList();
        return messages(ofEvents, Mismatch::expected).equals(messages(ofEvents, Mismatch::actual))
                ? mismatches.stream().filter(each -> !ofEvents.contains(each)).toList()
                : mismatches;
    }

    private static List<String> messages(List<Mismatch> mismatches, Function<Mismatch, String> side) {
        return mismatches.stream()
                .map(side)
                .flatMap(MESSAGE_START::splitAsStream)
                .map(message -> message.replace("\"", ""))
                .sorted()
                .toList();
    }
}
