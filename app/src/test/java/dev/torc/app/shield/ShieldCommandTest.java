package dev.torc.app.shield;

import static dev.torc.nodes.LocalServers.ACCESS;
import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Large
class ShieldCommandTest {
    private record Result(int code, String out, String err) {}

    private final LocalServers servers;
    private final Node server;

    ShieldCommandTest(@TempDir Path directory) throws IOException {
        servers = new LocalServers(directory);
        server = servers.start();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    /** Puts the address ahead of the arguments, where picocli would not give it to a subcommand. */
    private Result run(String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new CommandLine(new ShieldCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(("--server " + server.address() + " " + arguments).split(" "));
        return new Result(code, out.toString().replaceAll(" +", " "), err.toString());
    }

    private static void lateSet(Node node, String key) throws IOException {
        try (NodeClient client = ACCESS.connect(node)) {
            client.call("GET", key);
            client.call("DEL", key);
            client.call("SET", key, "old");
        }
    }

    @Test
    void rulesAreAddedListedAndRemoved() throws IOException {
        assertThat(run("").out).startsWith("No key is shielded.");
        assertThat(run("größe:* :1:views.*").err).isEmpty();
        assertThat(run("report:* --within 30s --strict").out)
                .contains("\nreport:* 30000 ms, strict 0 - 0 0 0 0 0 0 stored");
        lateSet(server, "größe:1");

        assertThat(run("list").out).containsPattern("\ngröße:\\* 2000 ms 1 .* 0 0 1 0 0 0 stored");
        assertThat(run("list --json").out)
                .contains("\"pattern\": \"größe:*\"", "\"dropped-sets\": 1", "\"strict\": true");
        assertThat(run("remove größe:* report:*").out.lines()).hasSize(2);
    }

    @Test
    void removeSaysWhatItCannotRemove() throws IOException {
        ask(server, "CONFIG", "SET", "shield", "page:*");
        run("page:* item:*");
        assertThat(run("remove item:* itme:*"))
                .matches(failed -> failed.code == 1 && failed.err.contains("no rule 'itme:*'"));

        String setting = "'page:*' stays in force by the setting of " + server.address();
        assertThat(run("remove page:*")).matches(warned -> warned.code == 0 && warned.err.contains(setting));
        assertThat(run("remove page:*")).matches(failed -> failed.code == 1 && failed.err.contains(setting));
        assertThat(run("").out).contains("item:*");
    }

    @Test
    void wrongOptionsChangeNothing() {
        for (String wrong :
                List.of("p:* --within 5", "p:* --within 11m", "p:* --within soon", "--strict", "p:* within 50")) {
            assertThat(run(wrong)).matches(failed -> failed.code == 2 && failed.err.contains("(expected: "), wrong);
        }
        assertThat(run("").out).startsWith("No key is shielded.");
    }

    @Test
    void riskyPatternsGetAWarning() {
        assertThat(run("*").err).contains("warning: '*' matches keys of every kind", "torc shield remove '*'");
        assertThat(List.of("*:*", ":1:*", "?*", "[a-z]*"))
                .map(PatternWarning::of)
                .allMatch(text -> text.contains("every kind"));
        assertThat(List.of("session:*", "app:locks:*"))
                .map(PatternWarning::of)
                .allMatch(text -> text.contains("looks like"));
        assertThat(List.of("lsit", "a\\*")).map(PatternWarning::of).allMatch(text -> text.contains("one key only"));
        assertThat(List.of("block:*", "*:product:*", "商品:*"))
                .map(PatternWarning::of)
                .containsOnlyNulls();
    }

    @Test
    void theFiguresOfAllNodesAreSummedAndAMissingNodeIsNamed() throws IOException {
        Node gone = new Node("gone", 1, "127.0.0.1", FreePort.find(), 0, "", "");
        List<Node> nodes = List.of(server, servers.start(), gone);
        for (Node node : nodes.subList(0, 2)) {
            ask(node, "CONFIG", "SET", "shield", "p:*");
            lateSet(node, "p:1");
        }
        List<String> warnings = new ArrayList<>();
        try (ShieldedServers cluster = new ShieldedServers(LocalServers.cluster(slot -> nodes.get(slot % 3)))) {
            SummedRule rule = cluster.list(warnings::add).getFirst();
            assertThat(rule.json()).containsEntry("loads", 2L).containsEntry("dropped-sets", 2L);
            assertThat(rule.source()).isEqualTo("setting of 2 nodes");
        }
        assertThat(warnings).singleElement().asString().contains(gone.address());
    }
}
