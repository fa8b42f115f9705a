package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.TestedTorc;
import dev.torc.acceptance.clients.NpmFolder;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.server.RunningServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Libraries for applications with language models run unchanged: on one server, and through the proxy before two
 * shards. The programs are in {@code src/test/npm} and in {@code tests/ai-libraries}. They check their results
 * themselves.
 */
@Large
@Timeout(300)
class AiLibrariesTest {
    private static final Path JAVA_SOURCES = Project.ROOT.resolve("tests/ai-libraries/src/test/java/dev/torc/ai");
    private static final Path JARS = Project.ROOT.resolve(".torc/ai-libraries");

    /** A busy machine may stand still for longer than the default time limit of a search. */
    private static final String PATIENCE_MS = "60000";

    /**
     * A case of the optional part of LangGraph's suite, which runs in two namespaces. It writes task-b and then task-a,
     * and expects task-a first. But {@code RedisSaver.loadPendingWrites} sorts the writes by the client's own clock,
     * and {@code getDeltaChannelHistory} keeps that order. No reply of a server can change it.
     */
    private static final String FAILS_ON_EVERY_SERVER = "orders concurrent same-superstep writes by task id";

    @TempDir
    static Path home;

    private static RunningServer server;
    private static TestCluster cluster;
    private static ProxyServer proxy;

    enum Target {
        SERVER,
        PROXY;

        /** Removes all keys and indexes, and returns the address. */
        String emptied() throws IOException {
            int port = this == SERVER ? server.port() : proxy.port();
            try (RespConnection connection = new RespConnection(TestCluster.HOST, port, 120_000)) {
                connection.expect("FLUSHALL");
            }
            return "redis://" + TestCluster.HOST + ":" + port;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        server = TestedTorc.inThisJvm(home, "search-timeout " + PATIENCE_MS);
        cluster = TestCluster.calm(home, 2, 0, "--search-timeout", PATIENCE_MS);
        LinkSettings links = new LinkSettings(null, null, false, 30_000, 60_000);
        ClientSettings clients = new ClientSettings(Tenants.open(), 100, 0, 60_000, -1, 0, false, 0, "8.8.0", links);
        proxy = new ProxyServer(
                "test",
                new ProxySettings(TestCluster.HOST, -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                listener -> new WatchedManagers(
                        CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener));
    }

    @AfterAll
    static void stop() {
        proxy.close();
        cluster.close();
        server.close();
    }

    @Nightly
    @ParameterizedTest
    @EnumSource
    void langGraphsCheckpointerPassesItsMakersSuite(Target target) throws Exception {
        ProcessBuilder vitest = node("node_modules/vitest/vitest.mjs", "run", "checkpointer.spec.mjs", "--globals");
        vitest.command()
                .addAll(List.of("--reporter=dot", "--no-color", "--testTimeout=120000", "--hookTimeout=120000"));
        vitest.environment().put("NO_COLOR", "1");
        vitest.environment().put("REDIS_URL", target.emptied());

        String printed = run(vitest, 1);

        assertThat(printed.lines().filter(line -> line.startsWith(" FAIL ")))
                .as(printed)
                .hasSize(2)
                .allMatch(line -> line.endsWith(FAILS_ON_EVERY_SERVER));
        assertThat(printed).contains("Tests  2 failed | 724 passed (726)");
        // Without its indexes, the checkpointer only logs this and then scans the keys.
        assertThat(printed).doesNotContain("Failed to create");
    }

    @Nightly
    @ParameterizedTest
    @EnumSource
    void langGraphsStore(Target target) throws Exception {
        assertThat(run(node("langgraph.mjs", target.emptied()))).isEqualTo("done\n");
    }

    @ParameterizedTest
    @EnumSource
    void langChainsVectorStores(Target target) throws Exception {
        assertThat(run(node("langchain.mjs", target.emptied()))).endsWith("done\n");
    }

    @Nightly
    @ParameterizedTest
    @EnumSource
    void springAisVectorStore(Target target) throws Exception {
        assertThat(run(java("SpringAi", target))).endsWith("done\n");
    }

    @Nightly
    @ParameterizedTest
    @EnumSource
    void langchain4jsEmbeddingStore(Target target) throws Exception {
        assertThat(run(java("Langchain4j", target))).endsWith("done\n");
    }

    @Nightly
    @ParameterizedTest
    @EnumSource
    void redisVlsSemanticCache(Target target) throws Exception {
        assertThat(run(java("RedisVl", target))).endsWith("done\n");
    }

    private static ProcessBuilder node(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder node =
                new ProcessBuilder("node").directory(NpmFolder.installed().toFile());
        node.command().addAll(List.of(arguments));
        return node;
    }

    private static ProcessBuilder java(String program, Target target) throws IOException, InterruptedException {
        String classPath = compiled() + File.pathSeparator + JARS.resolve("*");
        return new ProcessBuilder(
                tool("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                "dev.torc.ai." + program,
                target.emptied());
    }

    /** Returns the folder with the classes of the Java programs, and compiles them at the first call. */
    private static Path compiled() throws IOException, InterruptedException {
        Programs.require(Files.isDirectory(JARS), "Spring AI and others are not installed (scripts/install-programs)");
        Path classes = home.resolve("classes");
        if (Files.notExists(classes.resolve("dev"))) {
            List<String> javac = new ArrayList<>(List.of(tool("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none"));
            javac.addAll(List.of("-cp", JARS.resolve("*").toString(), "-d", classes.toString()));
            try (Stream<Path> sources = Files.list(JAVA_SOURCES)) {
                sources.forEach(source -> javac.add(source.toString()));
            }
            run(new ProcessBuilder(javac));
        }
        return classes;
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private static String run(ProcessBuilder program) throws IOException, InterruptedException {
        return run(program, 0);
    }

    /** Returns what a program has printed. Fails unless it ends with this status. */
    private static String run(ProcessBuilder program, int expectedStatus) throws IOException, InterruptedException {
        Path output = home.resolve("output");
        Process process = program.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int status = process.waitFor();
            String printed = Files.readString(output);
            assertThat(status).as(() -> printed).isEqualTo(expectedStatus);
            return printed;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
