package dev.torc.acceptance.differential;

import dev.torc.peers.Quoting;
import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Decides whether two replies to the same request agree: equal bytes do, and for the commands whose replies depend on
 * time, random numbers or place, whatever is left after that has been taken out. Errors always have to be equal.
 */
final class ReplyRules {
    /** Compares replies of which neither is an error and which are not equal. */
    private interface Rule {
        boolean agree(List<String> words, RespReply expected, RespReply actual);
    }

    private static final Set<String> CONTAINERS = Set.of(
            "acl", "client", "command", "config", "debug", "latency", "memory", "module", "object", "slowlog", "torc",
            "xinfo");

    /** Settings that differ because there are two servers. */
    private static final Set<String> OWN_SETTINGS = Set.of("port", "dir", "pidfile", "logfile");

    /** How Redis keeps a stream. */
    private static final Set<String> TREE_FIELDS = Set.of("radix-tree-keys", "radix-tree-nodes");

    /** The fields of ACL LOG that depend on time and place. */
    private static final Set<String> LOG_FIELDS =
            Set.of("age-seconds", "client-info", "entry-id", "timestamp-created", "timestamp-last-updated");

    private static final int DUMP_FOOTER = 10;

    /** Both servers count idle time by clocks that tick once a second. */
    private static final long IDLE_SECONDS_APART = 2;

    /** LFU counters grow at random. */
    private static final long COUNTS_APART = 20;

    private final Differences differences;
    private final Map<String, Rule> rules = new HashMap<>();

    /** @param lagMs returns the most by which one server may have run a command later than the other */
    ReplyRules(Differences differences, LongSupplier lagMs) {
        this.differences = differences;
        Rule shape = (_, expected, actual) -> sameShape(expected, actual);
        Rule unordered = (_, expected, actual) -> sameItems(expected, actual);
        for (String command : List.of(
                "time",
                "lastsave",
                "randomkey",
                "hrandfield",
                "srandmember",
                "zrandmember",
                "lolwut",
                "client|id",
                "memory|usage",
                "memory|malloc-stats",
                "latency|latest",
                "latency|history",
                "latency|graph",
                "latency|doctor",
                "memory|doctor",
                "xpending", // how long ago
                "xinfo|consumers")) {
            rules.put(command, shape);
        }
        // A time that remains depends on two commands: the one that set it, and the one that asks.
        LongSupplier bothLagsMs = () -> 2 * lagMs.getAsLong();
        for (String prefix : List.of("", "h")) {
            rules.put(prefix + "pexpiretime", numbersApart(lagMs));
            rules.put(prefix + "expiretime", numbersApart(() -> Math.ceilDiv(lagMs.getAsLong(), 1000)));
            rules.put(prefix + "pttl", numbersApart(bothLagsMs));
            rules.put(prefix + "ttl", numbersApart(() -> Math.ceilDiv(bothLagsMs.getAsLong(), 1000)));
        }
        rules.put("object|idletime", numbersApart(() -> IDLE_SECONDS_APART + bothLagsMs.getAsLong() / 1000));
        rules.put("object|freq", numbersApart(() -> COUNTS_APART));
        for (String command : List.of(
                "keys",
                "command|list",
                "smembers",
                "sinter",
                "sunion",
                "sdiff",
                "hkeys",
                "hvals",
                "hgetall")) { // of large hashes
            rules.put(command, unordered);
        }
        rules.put("scan", (_, expected, actual) -> isCursorAndKeys(expected) && isCursorAndKeys(actual));
        for (String command : List.of("sort", "sort_ro")) {
            // By a constant pattern a set comes in whatever order it has.
            rules.put(
                    command,
                    (words, expected, actual) ->
                            words.stream().anyMatch("by"::equalsIgnoreCase) && sameItems(expected, actual));
        }
        for (String command : List.of("hscan", "sscan", "zscan")) {
            rules.put(command, (_, expected, actual) -> isSameStep(expected, actual));
        }
        for (String command : List.of("client|list", "client|info")) {
            rules.put(command, masked(Masks::clientFields));
        }
        rules.put("dump", (_, expected, actual) -> withoutFooter(expected).equals(withoutFooter(actual)));
        rules.put("debug|object", masked(Masks::debugObject));
        rules.put(
                "hello",
                (_, expected, actual) ->
                        sameFields("HELLO ", fields(expected), fields(actual), Set.of("id", "version")));
        rules.put(
                "config|get",
                (words, expected, actual) -> (isGlob(words) || sameNumber(expected, actual))
                        && sameFields("CONFIG GET ", fields(expected), fields(actual), OWN_SETTINGS));
        rules.put(
                "memory|stats", (_, expected, actual) -> hasFields("MEMORY STATS ", fields(expected), fields(actual)));
        rules.put(
                "info",
                (_, expected, actual) -> hasFields("INFO ", infoFields(expected.text()), infoFields(actual.text())));
        rules.put(
                "xinfo|stream",
                (words, expected, actual) -> words.size() > 3 && sameShape(expected, actual)
                        || sameFields("XINFO STREAM ", fields(expected), fields(actual), TREE_FIELDS));
        rules.put(
                "acl|log",
                (_, expected, actual) ->
                        sameShape(expected, actual) && refusals(expected).equals(refusals(actual)));
        // Redis's offset also counts writes from while it had an append-only file.
        rules.put(
                "role",
                (_, expected, actual) -> sameShape(expected, actual)
                        && same(expected.items().getFirst(), actual.items().getFirst()));
        rules.put("slowlog|get", (_, expected, actual) -> same(slowCommands(expected), slowCommands(actual)));
        rules.put("latency|histogram", (_, expected, actual) -> same(calls(expected), calls(actual)));
        rules.put(
                "command",
                (_, expected, actual) -> sameItems(CommandFacts.ofInfos(expected), CommandFacts.ofInfos(actual)));
        rules.put(
                "command|info",
                (words, expected, actual) -> words.size() == 2
                        ? sameItems(CommandFacts.ofInfos(expected), CommandFacts.ofInfos(actual))
                        : same(CommandFacts.ofInfos(expected), CommandFacts.ofInfos(actual)));
        rules.put(
                "command|docs",
                (_, expected, actual) -> same(CommandFacts.ofDocs(expected), CommandFacts.ofDocs(actual)));
    }

    /** Whether the replies to a command agree; no words: to what came unasked. */
    boolean agree(List<String> words, Step.Match match, RespReply expected, RespReply actual) {
        if (same(expected, actual) || agreeByRule(words, match, expected, actual)) {
            return true;
        }
        return differences.allow(String.join(" ", words), unquoted(expected.wire()), unquoted(actual.wire()));
    }

    /** Whether all that the servers have sent after some raw bytes agrees. */
    boolean agreeOnBytes(String request, String expected, String actual) {
        return expected.equals(actual) || differences.allow(unquoted(request), unquoted(expected), unquoted(actual));
    }

    private boolean agreeByRule(List<String> words, Step.Match match, RespReply expected, RespReply actual) {
        if (expected.isError() || actual.isError() || expected.kind() != actual.kind()) {
            return false;
        }
        boolean agree = switch (match) {
            case EXACT -> false;
            case SHAPE -> sameShape(expected, actual);
            case UNORDERED -> sameItems(expected, actual);
        };
        if (words.size() == 2 && words.getLast().equalsIgnoreCase("help")) {
            return expected.isAggregate(); // Torc's help is its own
        }
        Rule rule = words.isEmpty() ? null : rules.get(commandOf(words));
        return agree
                || (rule != null && rule.agree(words, expected, actual))
                // What MONITOR sends comes instead of any command's reply.
                || same(Masks.apply(Masks::monitorLine, expected), Masks.apply(Masks::monitorLine, actual));
    }

    private static String commandOf(List<String> words) {
        String name = words.getFirst().toLowerCase(Locale.ROOT);
        return CONTAINERS.contains(name) && words.size() > 1
                ? name + "|" + words.get(1).toLowerCase(Locale.ROOT)
                : name;
    }

    private static String unquoted(String bytes) {
        if (bytes.isEmpty()) {
            return Differences.NOTHING;
        }
        String quoted = Quoting.quote(bytes);
        return quoted.substring(1, quoted.length() - 1);
    }

    private static boolean same(RespReply expected, RespReply actual) {
        return expected.wire().equals(actual.wire());
    }

    private static boolean sameShape(RespReply expected, RespReply actual) {
        if (expected.kind() != actual.kind() || !sameNumber(expected, actual)) {
            return false;
        }
        for (int i = 0; i < expected.items().size(); i++) {
            if (!sameShape(expected.items().get(i), actual.items().get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean sameNumber(RespReply expected, RespReply actual) {
        return expected.items().size() == actual.items().size();
    }

    private static boolean isGlob(List<String> words) {
        return words.stream().anyMatch(word -> word.contains("*"));
    }

    private static boolean sameItems(RespReply expected, RespReply actual) {
        return sorted(expected).equals(sorted(actual));
    }

    private static List<String> sorted(RespReply reply) {
        return reply.items().stream()
                .map(RespReply::wire)
                .sorted(Comparator.naturalOrder())
                .toList();
    }

    /** Negative numbers are answers of another kind, and must be equal. */
    private static Rule numbersApart(LongSupplier most) {
        return (_, expected, actual) -> expected.isAggregate()
                ? sameNumber(expected, actual)
                        && IntStream.range(0, expected.items().size())
                                .allMatch(i -> areNear(
                                        expected.items().get(i), actual.items().get(i), most.getAsLong()))
                : areNear(expected, actual, most.getAsLong());
    }

    private static boolean areNear(RespReply expected, RespReply actual, long most) {
        long left = Long.parseLong(expected.text());
        long right = Long.parseLong(actual.text());
        return left == right || left >= 0 && right >= 0 && Math.abs(left - right) <= most;
    }

    private static Rule masked(UnaryOperator<String> mask) {
        return (_, expected, actual) -> same(Masks.apply(mask, expected), Masks.apply(mask, actual));
    }

    /** Returns a payload of DUMP without its version and checksum. */
    private static String withoutFooter(RespReply payload) {
        return payload.text().substring(0, payload.text().length() - DUMP_FOOTER);
    }

    private static boolean isCursorAndKeys(RespReply reply) {
        return reply.items().size() == 2
                && reply.items().getFirst().kind() == '$'
                && reply.items().getLast().kind() == '*'
                && reply.items().getLast().items().stream().allMatch(RespReply::isText);
    }

    /** Both come to the end with the same elements, or one of them has more to come. */
    private static boolean isSameStep(RespReply expected, RespReply actual) {
        boolean bothEnd = expected.items().getFirst().text().equals("0")
                && actual.items().getFirst().text().equals("0");
        return isCursorAndKeys(expected)
                && isCursorAndKeys(actual)
                && (!bothEnd
                        || sameItems(expected.items().getLast(), actual.items().getLast()));
    }

    /** The same fields in any order, with the same values but for {@code free}; the actual reply may have more. */
    private boolean sameFields(
            String request, Map<String, String> expected, Map<String, String> actual, Set<String> free) {
        return expected.entrySet().stream().allMatch(field -> {
            String value = actual.get(field.getKey());
            return value == null
                    ? differences.allow(request + field.getKey(), field.getValue(), Differences.MISSING)
                    : free.contains(field.getKey())
                            || value.equals(field.getValue())
                            || differences.allow(request + field.getKey(), field.getValue(), value);
        });
    }

    /** At least the same names. */
    private boolean hasFields(String request, Map<String, String> expected, Map<String, String> actual) {
        return expected.entrySet().stream()
                .allMatch(field -> actual.containsKey(field.getKey())
                        || differences.allow(request + field.getKey(), field.getValue(), Differences.MISSING));
    }

    private static Map<String, String> fields(RespReply reply) {
        Map<String, String> fields = new HashMap<>();
        for (List<RespReply> entry : reply.entries()) {
            RespReply value = entry.getLast();
            fields.put(entry.getFirst().text(), value.isAggregate() ? value.wire() : value.text());
        }
        return fields;
    }

    /** Returns INFO's headings with their {@code #}, and its fields with what must be the same in their values. */
    private static Map<String, String> infoFields(String text) {
        Map<String, String> fields = new HashMap<>();
        text.lines().filter(line -> !line.isEmpty()).forEach(line -> {
            int colon = line.startsWith("#") ? -1 : line.indexOf(':');
            String name = colon < 0 ? line : line.substring(0, colon);
            fields.put(name, colon < 0 ? "" : Masks.infoField(name, line.substring(colon + 1)));
        });
        return fields;
    }

    /** Reduces a reply to ACL LOG to the names of the fields, and the values that are the same on all servers. */
    private static List<String> refusals(RespReply reply) {
        return reply.items().stream()
                .flatMap(entry -> entry.entries().stream())
                .map(field -> {
                    String name = field.getFirst().text();
                    return LOG_FIELDS.contains(name)
                            ? name
                            : name + "=" + field.getLast().text();
                })
                .toList();
    }

    /** Reduces a reply to SLOWLOG GET to the words of the commands and the clients' names. */
    private static RespReply slowCommands(RespReply reply) {
        return reply.withItems(reply.items().stream()
                .map(entry -> entry.withItems(
                        List.of(entry.items().get(3), entry.items().get(5))))
                .toList());
    }

    /** Reduces a reply to LATENCY HISTOGRAM to how often each command was called. */
    private static RespReply calls(RespReply reply) {
        List<RespReply> calls = new ArrayList<>();
        for (List<RespReply> entry : reply.entries()) {
            calls.add(entry.getFirst()
                    .withText(entry.getFirst().text() + "="
                            + entry.getLast().get("calls").text()));
        }
        calls.sort(Comparator.comparing(RespReply::text));
        return reply.withItems(calls);
    }
}
