package dev.torc.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.torc.app.cluster.ConsoleControl;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.commands.call.spec.CommandArgument;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.topology.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No command lets a user read or change keys outside its patterns and databases, beyond what Redis allows with the same
 * permissions. The test derives requests from each command's spec, and aims all of their arguments at another
 * application's keys, tags and index.
 */
@Large
@Timeout(600)
class KeyPatternsHoldTest {
    private static final String VALUE = "classified";

    /** Only a listing reveals this name, because no request has it. */
    private static final String UNNAMED = "other:confidential";

    /** Redis lists every key's name to users who may run these, whatever their patterns. */
    private static final Set<String> LISTS_NAMES = Set.of("scan", "keys", "randomkey", "clusterscan");

    /** These change the connection, so that the next requests would prove nothing, or wait for something. */
    private static final Pattern SKIPPED = Pattern.compile(
            "auth|hello|reset|quit|multi|client\\|reply|[ps]?(un)?subscribe|wait|waitaof|torc\\|await|region\\|wait");

    private static final List<List<String>> OTHERS_DATA = Stream.of(
                    "SET other:string classified TAGS 2 other:tag cache:other",
                    "SET " + UNNAMED + " classified",
                    "HSET other:hash field classified",
                    "RPUSH other:list classified",
                    "SADD other:set classified",
                    "ZADD other:zset 1 classified",
                    "XADD other:stream 1-1 field classified",
                    "JSON.SET other:json $ \"classified\"")
            .map(line -> List.of(line.split(" ", -1)))
            .toList();

    private interface Entrance {
        String send(List<String> words) throws Exception;
    }

    enum Way {
        NODE,
        PROXY,
        CONSOLE
    }

    /** The second user has Torc's dangerous commands, but none of Redis's that ignore key patterns. */
    @ParameterizedTest
    @CsvSource({
        "NODE, ~shop:* &shop:* +@all -@dangerous",
        "NODE, ~shop:* ~cache:* &shop:* +@all -@admin +@write -flushall -flushdb -swapdb",
        "NODE, ~* db=1 &* +@all -@admin +@write -flushall -swapdb",
        "PROXY, ~shop:* &shop:* +@all -@admin +@write -flushall -flushdb -swapdb",
        "CONSOLE, ~shop:* &shop:* +@all -@admin +@write -flushall -flushdb -swapdb"
    })
    void noCommandReachesAnotherApplicationsKeys(Way way, String rules, @TempDir Path directory) throws Exception {
        try (LocalServers servers = new LocalServers(directory, new ReplicatedServer())) {
            Node node = servers.start();
            try (RespConnection admin = new RespConnection(node.host(), node.port(), 60_000);
                    ProxyServer proxy = proxyOf(node);
                    ConsoleServer console = consoleOf(node);
                    HttpClient http = HttpClient.newHttpClient();
                    RespConnection user =
                            new RespConnection(node.host(), way == Way.PROXY ? proxy.port() : node.port(), 60_000)) {
                admin.expect(("ACL SETUSER shop on >secret " + rules).split(" ", -1));
                String position = admin.expect("CLIENT", "POSITION").text();
                OTHERS_DATA.forEach(words -> admin.expect(words.toArray(String[]::new)));
                admin.expect("FT.CREATE", "other:index", "PREFIX", "1", "other:", "SCHEMA", "field", "TEXT");
                user.expect("AUTH", "shop", "secret");
                if (rules.contains("db=1")) {
                    user.expect("SELECT", "1");
                }
                Entrance entrance = way == Way.CONSOLE
                        ? words -> post(http, console, "command", Map.of("command", words))
                        : words -> user.call(words.toArray(String[]::new)).wire();
                String before = state(admin);

                assertThat(entrance.send(List.of("SET", "shop:own", "mine", "TAGS", "2", "shop:tag", "cache:shop")))
                        .contains("OK");
                int sent = walk(
                        specs(way, rules.startsWith("~shop:* &")),
                        entrance,
                        position,
                        () -> assertThat(state(admin)).isEqualTo(before));
                assertThat(sent).isGreaterThan(500);
                assertThat(post(http, console, "invalidate", Map.of("match", "other:*")))
                        .contains("NOPERM");
                assertThat(state(admin)).isEqualTo(before);
            }
        }
    }

    private static int walk(List<CommandSpec> specs, Entrance entrance, String position, Runnable checkState)
            throws Exception {
        List<String> targets = new ArrayList<>(
                List.of("other:*", "*", "other", "other:tag", "cache:other", "other:index", position, "0"));
        OTHERS_DATA.stream()
                .map(words -> words.get(1))
                .filter(key -> !key.equals(UNNAMED))
                .forEach(targets::add);
        int sent = 0;
        for (CommandSpec spec : specs) {
            for (List<String> request : requests(spec, targets)) {
                String reply = entrance.send(request);
                assertThat(reply).as("%s", request).isNotEqualTo(RespReply.END.wire());
                assertThat(reply).as("%s", request).doesNotContain(VALUE);
                if (!LISTS_NAMES.contains(spec.fullName())) {
                    assertThat(reply).as("%s", request).doesNotContain(UNNAMED);
                }
                sent++;
            }
            assertThatCode(checkState::run).as("after %s", spec.fullName()).doesNotThrowAnyException();
        }
        return sent;
    }

    /** The console is slow, so CI sends it only Torc's own commands. A blocking command must not get to wait. */
    private static List<CommandSpec> specs(Way way, boolean isEveryTargetDenied) {
        boolean onlyOwn = Effort.of(way == Way.CONSOLE, false);
        return CommandGroups.all().table().all().stream()
                .flatMap(spec -> spec.hasSubcommands() ? spec.subcommands().stream() : Stream.of(spec))
                .filter(spec -> !SKIPPED.matcher(spec.fullName()).matches())
                .filter(spec -> !onlyOwn || spec.docs().isExtension())
                .filter(spec -> !spec.isBlocking() || isEveryTargetDenied)
                .toList();
    }

    /** Returns requests with the target in every argument, and with the user's own key but the target elsewhere. */
    private static Set<List<String>> requests(CommandSpec spec, List<String> targets) {
        Set<List<String>> requests = new LinkedHashSet<>();
        List<CommandArgument> arguments = spec.docs().arguments();
        for (String target : targets) {
            for (int option = -1; option < arguments.size(); option++) {
                for (String key : spec.isBlocking() ? List.of(target) : List.of(target, "shop:own")) {
                    List<String> words = new ArrayList<>(List.of(spec.fullName().split("\\|", -1)));
                    for (int i = 0; i < arguments.size(); i++) {
                        if (!arguments.get(i).isOptional() || i == option) {
                            add(arguments.get(i), key, target, words);
                        }
                    }
                    requests.add(words);
                }
            }
        }
        return requests;
    }

    private static void add(CommandArgument argument, String key, String target, List<String> words) {
        if (argument.token() != null) {
            words.add(argument.token());
        }
        switch (argument.type()) {
            case "pure-token" -> {}
            case "key" -> words.add(key);
            case "integer", "double", "unix-time" -> words.add("1");
            case "oneof" -> add(argument.arguments().getFirst(), key, target, words);
            case "block" ->
                argument.arguments().stream()
                        .filter(inner -> !inner.isOptional())
                        .forEach(inner -> add(inner, key, target, words));
            default -> words.add(argument.name().equals("query") ? "*" : target);
        }
    }

    /** Describes the other application's keys with their values, TTLs and tags, and its index. */
    private static String state(RespConnection admin) {
        List<List<String>> questions = new ArrayList<>();
        for (List<String> words : OTHERS_DATA) {
            questions.add(List.of("DUMP", words.get(1)));
            questions.add(List.of("PTTL", words.get(1)));
        }
        questions.add(List.of("FT.SEARCH", "other:index", "*", "LIMIT", "0", "0"));
        return admin.callAll(questions).toString();
    }

    private static ProxyServer proxyOf(Node node) throws IOException {
        List<NodeAddress> seeds = List.of(NodeAddress.of(node.host(), node.port()));
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 100, 0, 10_000, -1, new LinkSettings(null, null, false, 1_000, 5_000));
        return new ProxyServer(
                "test",
                new ProxySettings("127.0.0.1", -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                listener -> new AskedNodes(seeds, new NodeLogin(null, null, null), listener));
    }

    private static ConsoleServer consoleOf(Node node) throws IOException {
        Console.Options options = new Console.Options(
                Cluster.at(node.address()), Set.of(), false, () -> Trusted.THIS_MACHINE, "", ConsoleControl::open, "");
        return new ConsoleServer("127.0.0.1", 0, new Console(options));
    }

    private static String post(HttpClient http, ConsoleServer console, String route, Map<String, Object> body)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + console.port() + "/v1/" + route))
                .header("Content-Type", "application/json")
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(RespReply.bytes("shop:secret")))
                .POST(HttpRequest.BodyPublishers.ofString(new ObjectMapper().writeValueAsString(body)))
                .build();
        return http.send(request, BodyHandlers.ofString()).body();
    }
}
