package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.execution.CommandGroups;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that the proxy answers itself have the fields and subcommands that they have at a server. */
@Timeout(60)
@SuppressWarnings("NullAway.Init")
class LikeAServerTest {
    private static RunningServer server;
    private static ProxyServer proxy;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = RunningServer.plain(directory);
        proxy = TestProxy.to(server.port());
    }

    @AfterAll
    static void stop() {
        proxy.close();
        server.close();
    }

    private static String ask(int port, String command) {
        try (TestClient client = new TestClient(port)) {
            return client.say(command);
        }
    }

    private static List<String> find(String pattern, int port, String command) {
        return Pattern.compile(pattern)
                .matcher(ask(port, command))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void infoHasAllSectionsButThoseAboutKeysAndCommands() {
        List<String> ofKeys = List.of(
                "Commandstats", "Errorstats", "Latencystats", "Regions", "SSD", "Curve", "Keyspace", "Objectives");
        List<String> sections = find("(?<=# )\\w+", server.port(), "INFO all").stream()
                .filter(section -> ofKeys.stream().noneMatch(section::equalsIgnoreCase))
                .toList();
        assertThat(sections).contains("Server", "Memory");
        for (String section : sections) {
            assertThat(find("(?m)^(?!torc_role)\\w+(?=:)", proxy.port(), "INFO " + section))
                    .as(section)
                    .isEqualTo(find("(?m)^\\w+(?=:)", server.port(), "INFO " + section));
        }
        assertThat(ask(proxy.port(), "INFO")).contains("# Keyspace").doesNotContain("# Commandstats");
    }

    @ParameterizedTest
    @CsvSource({"MODULE LIST, ReJSON", "INFO modules, ReJSON", "FT.SUGGET key a, does not support this part of search"})
    void modulesAreThoseOfAServer(String command, String told) {
        assertThat(ask(proxy.port(), command)).contains(told).isEqualTo(ask(server.port(), command));
    }

    @Test
    void toolsCanAnnounceAndDetectCompressedData(@TempDir Path directory) throws IOException {
        try (RunningServer node = RunningServer.plain(directory);
                ProxyServer own = TestProxy.to(node.port())) {
            ask(node.port(), "CONFIG SET maxmemory 8mb");
            assertThat(ask(own.port(), "INFO compression")).doesNotContain("Compression");
            assertThat(ask(own.port(), "ENTRY COMPRESSED")).contains("OK");
            assertThat(ask(own.port(), "INFO compression")).contains("compression_enabled:0");

            ask(node.port(), "CONFIG SET compression yes");
            assertThat(ask(own.port(), "INFO")).contains("compression_enabled:1", "compression_plain_bytes:");
        }
    }

    @Test
    void infoDescribesTheProxy() {
        assertThat(ask(proxy.port(), "INFO server"))
                .contains("\ntorc_role:proxy\r", "\ntcp_port:" + proxy.port() + "\r", "\nevent_loops:2\r")
                .contains(find("\nos:.*", server.port(), "INFO server"))
                .doesNotContain(find("run_id:.*", server.port(), "INFO server"));
        assertThat(ask(proxy.port(), "INFO clients")).contains("\nmaxclients:1000\r");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HELLO", "HELLO 3", "CLIENT INFO"})
    void repliesHaveTheSameFields(String command) {
        String names = command.startsWith("HELLO") ? "[*%]\\d+|[a-z][a-z_]+" : "[\\w-]+=";
        assertThat(find(names, proxy.port(), command))
                .hasSizeGreaterThan(7)
                .isEqualTo(find(names, server.port(), command));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HELLO 4",
                "HELLO x",
                "HELLO 2 SETNAME a\nb",
                "HELLO 2 x",
                "CLIENT HELP",
                "CLIENT SETINFO lib-name a\nb",
                "CLIENT CAPA redirect",
                "CLIENT MAINT_NOTIFICATIONS ON moving-endpoint-type internal-ip",
                "CLIENT MAINT_NOTIFICATIONS ON moving-endpoint-type x",
                "CLIENT MAINT_NOTIFICATIONS x",
                "CLIENT NO-EVICT x",
                "CLIENT LIST TYPE pubsub",
                "CLIENT LIST TYPE x",
                "CLIENT LIST ID x",
                "CLIENT KILL MAXAGE 1000",
                "CLIENT KILL NAME x NOT-DB 0",
                "CLIENT KILL 127.0.0.1:1",
                "COMMANDLOG HELP",
                "COMMANDLOG GET x slow",
                "COMMANDLOG GET 0 slow",
                "COMMANDLOG LEN x",
                "COMMANDLOG RESET slow",
                "SLOWLOG HELP",
                "SLOWLOG GET x",
                "SLOWLOG GET -2",
                "SLOWLOG GET 1 2",
                "SLOWLOG GET 0"
            })
    void repliesAreTheSame(String command) {
        assertThat(ask(proxy.port(), command)).isEqualTo(ask(server.port(), command));
    }

    @Test
    void whatOnlyNodesMeasureIsRefused() {
        assertThat(ask(proxy.port(), "COMMANDLOG LEN large-reply")).startsWith("-ERR the proxy logs only slow");
        assertThat(ask(proxy.port(), "HOTKEYS START METRICS 1 CPU"))
                .startsWith("-ERR")
                .contains("not served");
    }

    @Test
    void everySubcommandIsServed() {
        // These are about one node's journal.
        Set<String> ofNodes = Set.of("client|missed", "client|position");
        CommandGroups.all().table().all().stream()
                .filter(container -> Set.of("client", "slowlog", "commandlog").contains(container.name()))
                .flatMap(container -> container.subcommands().stream())
                .forEach(spec -> {
                    String line = spec.fullName().replace('|', ' ') + " 0".repeat(Math.abs(spec.arity()) - 2);
                    assertThat(ask(proxy.port(), line).contains("not served"))
                            .as(line)
                            .isEqualTo(ofNodes.contains(spec.fullName()));
                });
    }

    @Test
    void clientsAreListedAndChosenByWhatTheyDo() {
        try (TestClient subscriber = new TestClient(proxy.port())) {
            subscriber.say("HELLO 2 SETNAME listener");
            subscriber.say("SELECT 3");
            subscriber.say("PSUBSCRIBE a*");
            assertThat(ask(proxy.port(), "CLIENT LIST TYPE pubsub"))
                    .containsOnlyOnce(" addr=")
                    .contains(" name=listener ", " flags=P db=3 sub=0 psub=1 ", " cmd=psubscribe ", " tot-cmds=3 ");
            assertThat(ask(proxy.port(), "CLIENT KILL NAME listener DB 3")).isEqualTo(":1 ");
            assertThat(ask(proxy.port(), "CLIENT LIST TYPE pubsub")).isEqualTo("$0  ");
        }
    }

    @Test
    void infoSumsUpThePrimaries() throws IOException {
        try (RunningServer first = new RunningServer("maxmemory 100mb");
                RunningServer second = new RunningServer("maxmemory 50mb");
                ProxyServer both = TestProxy.to(ClusterPlacement.of(List.of(
                        new ClusterPlacement.Range(0, 8191, NodeAddress.parse(first.address()), List.of()),
                        new ClusterPlacement.Range(8192, 16_383, NodeAddress.parse(second.address()), List.of()))));
                TestClient client = new TestClient(both.port())) {
            List.of("SET a 1", "SET b 1 EX 1000", "GET a", "GET b", "GET c", "SELECT 2", "SET a 1")
                    .forEach(client::say);
            assertThat(client.say("INFO all keyspace"))
                    .contains("\nkeyspace_hits:2\r", "\nkeyspace_misses:1\r", "\nmaxmemory_human:150.00M\r")
                    .contains("\ncmdstat_get:calls=3,", "\ndb2:keys=1,expires=0,avg_ttl=0\r", "# Proxy\r\nshards:2\r")
                    .containsPattern("\ndb0:keys=2,expires=1,avg_ttl=(9\\d{5}|1000000)\r");

            second.stop();
            assertThat(client.say("INFO stats keyspace"))
                    .contains("\nkeyspace_hits:2\r")
                    .doesNotContain("# Keyspace");
        }
    }

    @Test
    void keyspaceEventsAreTheOnlySettingThatClientsChange() {
        assertThat(ask(proxy.port(), "config set NOTIFY-keyspace-events Eg")).isEqualTo("+OK ");
        for (String settings :
                List.of("timeout 9", "notify-keyspace-events K timeout 9", "timeout notify-keyspace-events")) {
            assertThat(ask(proxy.port(), "CONFIG SET " + settings)).contains("not served");
        }
        assertThat(ask(proxy.port(), "TORC CONFIG SET notify-keyspace-events K"))
                .contains("not served");
        assertThat(ask(server.port(), "CONFIG GET notify-keyspace-events")).endsWith(" gE ");
    }
}
