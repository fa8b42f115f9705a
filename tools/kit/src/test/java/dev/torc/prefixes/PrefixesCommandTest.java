package dev.torc.prefixes;

import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.LocalServers;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.terminal.CommandRunner;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PrefixesCommandTest {
    private LocalServers servers;
    private Node primary;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
        primary = servers.start("maxmemory-policy volatile-cache");
        ask(primary, "RPUSH", "queue:default", "x".repeat(5_000));
        ask(primary, "SET", "user:1", "x");
        ask(primary, "EXISTS", "user:1", "user:2", "page:1");
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private CommandRunner run(String... options) {
        return CommandRunner.run(
                new PrefixesCommand(),
                Stream.concat(Stream.of("--server", primary.address()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private Stream<String> firstColumn(String... options) {
        return run(options).out().lines().skip(1).map(line -> line.split(" ", 2)[0]);
    }

    @Test
    void theTableSortsByAnyColumn() {
        assertThat(run().out())
                .containsPattern("prefix +db +keys +memory +unevictable +hit ratio +reads +evictions +expirations\n")
                .containsPattern("queue:\\* +0 +1 +[45].\\d KB +100% +- +0 +0 +0\n")
                .containsPattern("user:\\* +0 +1 +\\d+ \\w+ +0% +50.0% +2 +0 +0\n");
        assertThat(firstColumn()).containsExactly("queue:*", "user:*", "page:*");
        assertThat(firstColumn("--sort", "reads")).containsExactly("user:*", "page:*", "queue:*");
        assertThat(firstColumn("--sort", "hit-ratio")).containsExactly("page:*", "user:*", "queue:*");
        assertThat(run("--sort", "size").err()).contains("--sort size (expected: one of prefix, database, keys");
    }

    @Test
    void readsAtAStandaloneReplicaCount() throws IOException {
        Node replica = servers.start("replicaof 127.0.0.1 " + primary.port());
        await().ignoreExceptions().until(() -> ask(replica, "DBSIZE").equals("2"));
        ask(replica, "GET", "user:1");

        assertThat(run("--json").out().replaceAll("\\s", ""))
                .startsWith("{\"prefixes\":[{")
                .containsPattern("\"user:\\*\",\"database\":0,\"keys\":1,[^}]*\"hits\":2,\"misses\":1,\"evictions\":0")
                .endsWith("\"missing\":[]}");
    }

    @Test
    void aRefusalIsAnError() throws IOException {
        ask(primary, "ACL", "SETUSER", "default", "-torc|prefixes");

        CommandRunner refused = run();

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains(primary.address() + ": NOPERM");
    }

    @Test
    void watchShowsOnlyCurrentReads() throws Exception {
        StringWriter out = new StringWriter();
        Thread watch = Thread.startVirtualThread(() -> new CommandLine(new PrefixesCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(new StringWriter()))
                .execute("--server", primary.address(), "--watch"));
        try {
            await().untilAsserted(() -> {
                ask(primary, "GET", "user:1");
                assertThat(out.toString()).contains("reads/s").containsPattern("user:\\* .* 100.0% ");
            });
            assertThat(out.toString()).doesNotContain("page:*");
        } finally {
            watch.interrupt();
            watch.join();
        }
    }
}
