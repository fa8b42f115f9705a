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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares Redis with a proxy for two shards. Each reply is Redis's, or a refusal that the manual lists. */
@Large
class TwoShardScriptsTest {
    private static final long SEED = Long.getLong("torc.seed", 1);

    /**
     * Steps whose replies differ without an error, each with the words by which the manual says so.
     *
     * @param pattern matches the script's name, a colon and the step
     */
    private record Listed(String pattern, String manual) {}

    private static final List<Listed> LISTED = List.of(
            new Listed("a library keeps its variables for all clients: .> FCALL count 0", "its own copy of a function"),
            new Listed(
                    "commands about the server: > (EVAL .*'(cluster|len)'.*|EXEC)",
                    "inside a script describe the node"),
            new Listed("(what a user may do|ACL LOG): b> EXEC", "loses a permission between MULTI and EXEC"),
            new Listed("ACL LOG: > ACL LOG", "loses a permission between MULTI and EXEC"),
            new Listed(
                    "LATENCY HISTOGRAM: > LATENCY HISTOGRAM (config|client.*)", "the proxy's connections to the nodes"),
            new Listed("(?i).*: > INFO( default( cpu)?| errorstats)?", "has no `errorstats` section"),
            new Listed("CLIENT LIST in a transaction: b> CLIENT LIST .*", "before EXEC that a watched key has changed"),
            new Listed(".*: > CLIENT KILL USER nobody", "CLIENT KILL finds no clients of an unknown user"),
            new Listed(".*: raw> \"CLIENT REPLY OFF.r.nDEBUG .*", "such as SWAPDB, SAVE or DEBUG"));

    /** Steps after which the proxy would make a later command wait, as the manual says. */
    private static final List<Listed> HOLDING = List.of(
            new Listed("scripts that only read: > CLIENT PAUSE .*", "also holds EVAL and FCALL"),
            new Listed(".*: > CONFIG SET min-replicas-to-write 2", "returns `NOREPLICAS` only after"));

    /** After refused commands, this step has several members to choose from. */
    private static final String RANDOM_STEP = "> SPOP s";

    /** A pattern for the names of files, to run some only. */
    private static final String WANTED = System.getProperty(
            "torc.differential.scripts", Effort.of(".*events|functions|pubsub|scripts|tracking", ".*"));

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
        public boolean sendsToNodes(List<String> words) {
            boolean isForNodes = String.join(" ", words).matches("DEBUG SET-ACTIVE-EXPIRE [01]");
            if (isForNodes) {
                nodes.forEach(node -> node.expect(words.toArray(String[]::new)));
            }
            return isForNodes;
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
                        if (script.oracle() == Oracle.REDIS) {
                            List<Mismatch> found = duel.runUnlessRefused(
                                    stepsOf(script), script.sessions().getLast(), differences::isRefusal);
                            found.stream()
                                    .filter(mismatch -> !isIn(LISTED, script, mismatch.step()))
                                    .forEach(mismatch -> failures.add(script.source() + ": " + mismatch));
                        }
                    }
                }
            }
            assertThat(failures).isEmpty();
        }
    }

    @Test
    void theManualHasEachDifferenceThatIsLetPass() throws IOException {
        String page = Files.readString(Servers.ROOT.resolve("docs/differences.md"));
        assertThat(page.replaceAll("\\s+", " "))
                .contains(Stream.concat(LISTED.stream(), HOLDING.stream())
                        .map(Listed::manual)
                        .toList());
    }

    private static boolean isIn(List<Listed> list, Script script, String step) {
        return list.stream().anyMatch(each -> (script.name() + ": " + step).matches(each.pattern()));
    }

    private static List<Step> randomSteps(long seed) {
        return new CommandGenerator(seed, System.currentTimeMillis() / 1000, CommandGenerator.THEMES)
                .sequence(40).stream()
                        .<Step>map(words -> new Step.Call("a", Step.Match.EXACT, words))
                        .toList();
    }

    private static List<String> files() {
        return ScriptsTest.FILES.stream().filter(file -> file.matches(WANTED)).toList();
    }

    private static List<Step> stepsOf(Script script) {
        if (script.steps().stream().anyMatch(step -> step.toString().matches("[a-z]?> CONFIG SET maxmemory 1( .*)?"))) {
            return List.of(); // each shard has its own limit
        }
        return SessionSteps.of(script).stream()
                .filter(step -> !step.toString().equals(RANDOM_STEP) && !isIn(HOLDING, script, step.toString()))
                .map(step -> script.name().equals("idempotent XADD") ? withCopyInOneSlot(step) : step)
                .toList();
    }

    /** Without the copy, each server would give the entry an ID from its own clock. */
    private static Step withCopyInOneSlot(Step step) {
        return step instanceof Step.Call(String client, Step.Match match, List<String> words)
                ? new Step.Call(
                        client,
                        match,
                        words.stream()
                                .map(word -> word.equals("t") ? "{s}t" : word)
                                .toList())
                : step;
    }
}
