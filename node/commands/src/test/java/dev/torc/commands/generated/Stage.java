package dev.torc.commands.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.Replication;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.store.hashing.Slots;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server on which one command is played, with a user and a cluster that guard some keys.
 *
 * <p>The user may use keys that begin with "own", and the command's keywords in lower case. In a cluster, another node
 * has the key "own{far}" and the keywords in upper case.
 */
final class Stage implements AutoCloseable {
    static final List<String> OWN_KEYS = List.of("own{a}1", "own{a}2", "own{a}3");
    static final List<String> GUARDED_KEYS = List.of("their1", "read{a}", "write{a}", "own{far}");
    static final String USER = "narrow";

    /** Part of each value that the client must not see. */
    static final String SECRET = "secret";

    private static final String LIBRARY = "#!lua name=other\nredis.register_function('other', function() end)";

    private static final List<String> GROUPS =
            List.of("string", "hash", "list", "set", "sorted-set", "geo", "stream", "hyperloglog", "bloom", "json");

    final CommandFixture commands;
    private final CommandSpec spec;
    private final Random random;
    private final Set<String> keywords;
    private final Client otherDatabase;
    private @Nullable FixedCluster cluster;
    private @Nullable ClusterView whole;
    private @Nullable ClusterView divided;

    Stage(CommandRegistry registry, CommandSpec spec, Random random) {
        this.commands = new CommandFixture(registry);
        this.spec = spec;
        this.random = random;
        this.keywords = Samples.tokensOf(spec);
        this.otherDatabase = commands.newClient();
        commands.server().process(new FakeProcess());
        commands.run(otherDatabase, "select", "2");
        grantKeys();
    }

    /** Returns valid values for arguments that have a syntax of their own, by name. A number's type comes first. */
    Map<String, List<String>> values() {
        String script = "return redis.call('type', KEYS[1])";
        if (!GROUPS.contains(spec.group())) { // commands of a data type see no function, and loading one is slow
            commands.run("function", "load", """
                    #!lua name=types
                    redis.register_function{
                      function_name = '1', flags = {'no-writes'},
                      callback = function(keys) return redis.call('type', keys[1]) end}""");
        }
        commands.run("set", "dumped", "1");
        List<String> bounds = List.of("1", "(1", "-", "+");
        return Map.ofEntries(
                Map.entry("script", List.of(script)),
                Map.entry("sha1", List.of(bulk(commands.run("script", "load", script)))),
                Map.entry("serialized-value", List.of(bulk(commands.run("dump", "dumped")))),
                Map.entry("function-code", List.of(LIBRARY)),
                Map.entry("operation", List.of("and", "not")),
                Map.entry("subcommand", List.of("encoding", "todense")),
                Map.entry("double error-rate", List.of("0.1")),
                Map.entry("double error", List.of("0.1")),
                Map.entry("path", List.of("$", ".", "$.*", "$..*", "list")),
                Map.entry("json-string", List.of("\"1\"")),
                Map.entry("encoding", List.of("u8")),
                Map.entry("ifdeq-digest", List.of("0123456789abcdef")),
                Map.entry("ifdne-digest", List.of("0123456789abcdef")),
                Map.entry("request", List.of("get k", "delete k", "mg k v")),
                Map.entry("id", List.of("1", "9", ">", "$")),
                Map.entry("min", bounds),
                Map.entry("max", bounds),
                Map.entry("start", bounds),
                Map.entry("stop", bounds));
    }

    private static String bulk(String reply) {
        return reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
    }

    // ---- the guards

    void grantKeys() {
        List<String> rules = new ArrayList<>(List.of("acl", "setuser", USER, "reset", "on", "nopass", "+@all", "&*"));
        rules.addAll(List.of("db=0,1", "~own*", "%R~read*", "%W~write*"));
        keywords.stream().filter(Stage::isWord).forEach(word -> rules.add("~" + word.toLowerCase(Locale.ROOT)));
        assertThat(commands.run(rules.toArray(String[]::new))).isEqualTo("+OK\r\n");
    }

    void takeKeysAway() {
        assertThat(commands.run("acl", "setuser", USER, "resetkeys")).isEqualTo("+OK\r\n");
    }

    private static boolean isWord(String keyword) {
        return Character.isLetter(keyword.charAt(0));
    }

    boolean userMayRead(String key) {
        return isUsers(key) || key.startsWith("read");
    }

    boolean userMayWrite(String key) {
        return isUsers(key) || key.startsWith("write");
    }

    private boolean isUsers(String key) {
        return key.startsWith("own") || !keywords.contains(key) && keywords.contains(key.toUpperCase(Locale.ROOT));
    }

    /** Makes the server a node of a cluster. It has all slots, except while {@link #divide} says otherwise. */
    void joinCluster() {
        ClusterView.Node near = new ClusterView.Node("1".repeat(40), "127.0.0.1", "", 7001, 0, "", false);
        ClusterView.Node far = new ClusterView.Node("2".repeat(40), "127.0.0.1", "", 7002, 0, "", false);
        List<ClusterView.Shard> shards = List.of(
                new ClusterView.Shard("near", 1, near, List.of(), true),
                new ClusterView.Shard("far", 1, far, List.of(), true));
        short[] owners = new short[Slots.COUNT];
        whole = new ClusterView(1, near, shards, List.of(), owners.clone());
        Stream.concat(keywords.stream(), Stream.of("own{far}"))
                .forEach(key -> owners[Slots.of(key.getBytes(StandardCharsets.ISO_8859_1))] = 1);
        divided = new ClusterView(2, near, shards, List.of(), owners);
        cluster = new FixedCluster(whole);
        commands.server().cluster(cluster);
        commands.server().replication(withOtherShards(commands.server().replication()));
    }

    /** Returns a replication whose other shards do whatever they are asked. */
    private static Replication withOtherShards(Replication none) {
        InvocationHandler agreeing = (_, method, _) -> switch (method.getName()) {
            case "keepCopies" -> 1;
            case "copiesLeftMs" -> 1L;
            case "passOn" -> CompletableFuture.completedFuture(new AllShards.Done());
            default -> new AllShards.Done();
        };
        AllShards shards = proxy(AllShards.class, agreeing);
        return proxy(
                Replication.class,
                (_, method, arguments) ->
                        method.getName().equals("allShards") ? shards : call(none, method, arguments));
    }

    static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    void divide(boolean on) {
        ClusterView view = on ? divided : whole;
        if (cluster != null && view != null) {
            cluster.view(view);
        }
    }

    boolean isNear(String key) {
        return divided == null || divided.leads(Slots.of(key.getBytes(StandardCharsets.ISO_8859_1)));
    }

    // ---- the data

    /** Returns all words of a sample that could be keys, whatever they were generated as. */
    List<String> names(Sample sample) {
        return Stream.concat(sample.texts().stream().skip(1), Stream.of("their1"))
                .filter(word -> OWN_KEYS.contains(word)
                        || GUARDED_KEYS.contains(word)
                        || keywords.contains(word.toUpperCase(Locale.ROOT)))
                .distinct()
                .toList();
    }

    /** Gives most of the keys a new value, mostly of the command's type, and deletes the others. */
    void reset(List<String> keys, Predicate<String> isReadable) {
        commands.run("flushall");
        for (String key : keys) {
            int choice = random.nextInt(10);
            if (choice >= (spec.isBlocking() ? 6 : 2)) {
                boolean own = choice < 9 && GROUPS.contains(spec.group());
                fill(key, own ? spec.group() : GROUPS.get(random.nextInt(GROUPS.size())), isReadable.test(key));
            }
        }
    }

    /** Adds to a key what the command waits for. */
    void fill(String key) {
        fill(key, spec.group(), false);
    }

    private void fill(String key, String group, boolean isReadable) {
        String text = isReadable ? "2" : SECRET;
        switch (group) {
            case "hash" -> commands.run("hset", key, "1", text, text, "1");
            case "list" -> commands.run("rpush", key, text, "1", text);
            case "set" -> commands.run("sadd", key, "1", text);
            case "sorted-set" -> commands.run("zadd", key, "1", "1", "0", text);
            case "geo" -> commands.run("geoadd", key, "1", "1", "1", "1", "1", text);
            case "hyperloglog" -> commands.run("pfadd", key, "1");
            case "bloom" -> commands.run("bf.add", key, text);
            case "json" -> commands.run("json.set", key, "$", "{\"list\":[1,true,\"" + text + "\"]}");
            case "stream" -> fillStream(key, text);
            default -> commands.run("set", key, text);
        }
    }

    private void fillStream(String key, String text) {
        if (commands.run("xadd", key, "1", "1", text).startsWith("-")) {
            commands.run("xadd", key, "*", "1", text);
            return;
        }
        for (String group : random.nextInt(4) == 0 ? List.of("2", "streams") : List.of("1")) {
            commands.run("xgroup", "create", key, group, "0");
            commands.run("xreadgroup", "group", group, "1", "streams", key, ">");
        }
    }

    /** Returns all that the keys hold, for a comparison. */
    Map<String, String> contents(List<String> keys) {
        Map<String, String> contents = new LinkedHashMap<>();
        keys.forEach(key -> contents.put(key, commands.run("dump", key) + commands.run("pexpiretime", key)));
        return contents;
    }

    /** Whether a database that the user may not use has keys. */
    boolean hasKeysInOtherDatabase() {
        return !commands.run(otherDatabase, "dbsize").equals(":0\r\n");
    }

    @Override
    public void close() {
        commands.close();
    }
}
