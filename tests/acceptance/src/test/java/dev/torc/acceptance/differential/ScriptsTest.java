package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.torc.peers.Large;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** The hand-picked scripts, one test each and protocol. */
@Large
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScriptsTest {
    static final List<String> FILES = List.of(
            "strings",
            "counters",
            "newer-strings",
            "lcs",
            "keys",
            "expiry",
            "scan",
            "sort",
            "dump",
            "bitmaps",
            "hashes",
            "expiring-fields",
            "lists",
            "sets",
            "sorted-sets",
            "hyperloglog",
            "geo",
            "streams",
            "consumer-groups",
            "collections",
            "object",
            "connection",
            "client",
            "protocol",
            "command",
            "config",
            "server",
            "info",
            "debug",
            "persistence",
            "replication",
            "scripts",
            "functions",
            "users",
            "transactions",
            "pubsub",
            "events",
            "newer-events",
            "encodings",
            "valkey",
            "tracking",
            "blocking");

    /** A pattern for the names of files, to run some only. */
    private static final String WANTED = System.getProperty("torc.differential.scripts", ".*");

    private final Map<Oracle, Duel> duels = new EnumMap<>(Oracle.class);

    @AfterAll
    void stop() {
        duels.values().forEach(Duel::close);
    }

    @TestFactory
    Stream<DynamicContainer> scriptsGetRedissReplies() {
        return FILES.stream()
                .filter(file -> file.matches(WANTED))
                .map(file -> dynamicContainer(
                        file, ScriptReader.read(file + ".script").stream().flatMap(this::tests)));
    }

    private Stream<DynamicTest> tests(Script script) {
        return script.sessions().stream()
                .map(session -> dynamicTest(script.name() + ", " + session, () -> run(script, session)));
    }

    private void run(Script script, Script.Session session) {
        Duel with = duels.computeIfAbsent(
                script.oracle(), oracle -> new Duel(oracle.start(), Servers.underTest(), Differences.documented()));
        List<Mismatch> mismatches = with.run(script.steps(), session);
        if (!mismatches.isEmpty()) {
            fail(script.source() + " in " + session + "\n"
                    + mismatches.stream().map(Mismatch::toString).collect(Collectors.joining("\n")));
        }
    }
}
