package dev.torc.proxy.sentinel;

import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Glob;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.ReplyMode;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one Sentinel client. Credentials are accepted unchecked: they would unlock nothing, and a check would
 * let anyone test passwords.
 */
final class SentinelCommands {
    /** Bounds a client's heap. Libraries subscribe to a few short names. */
    private static final int SUBSCRIBED_BYTES_MAX = 1024;

    private static final int SUBSCRIPTION_OVERHEAD_BYTES = 48;

    private static final int PASSWORD_BITS_MAX = 4096;

    private static final byte[] NOTHING = {};

    /** Matches the subcommands of ACL and CLIENT that are served. */
    private static final String SUBCOMMANDS = "acl\\|(cat|dryrun|genpass|getuser|help|list|log|users|whoami)"
            + "|client\\|(caching|getname|getredir|help|id|info|list|no-evict|reply|setinfo|setname|tracking"
            + "|trackinginfo|unblock)";

    private static final Map<String, Integer> ARITIES = Map.ofEntries(
            Map.entry("acl", -2),
            Map.entry("auth", -2),
            Map.entry("client", -2),
            Map.entry("command", -1),
            Map.entry("hello", -1),
            Map.entry("info", -1),
            Map.entry("ping", -1),
            Map.entry("psubscribe", -2),
            Map.entry("punsubscribe", -1),
            Map.entry("quit", -1),
            Map.entry("role", 1),
            Map.entry("sentinel", -2),
            Map.entry("subscribe", -2),
            Map.entry("unsubscribe", -1));

    private final Sentinel sentinel;
    private final long id;
    private final Set<String> channels = new LinkedHashSet<>();
    private final Set<String> patterns = new LinkedHashSet<>();
    private boolean resp3;
    private ReplyMode replies = ReplyMode.ON;
    private @Nullable String clientName;

    SentinelCommands(Sentinel sentinel, long id) {
        this.sentinel = sentinel;
        this.id = id;
    }

    byte[] run(List<String> words, Group group) {
        replies = replies.next();
        byte[] reply = answer(words, group);
        boolean isConfirmation = words.getFirst().toLowerCase(Locale.ROOT).endsWith("subscribe") && reply[0] != '-';
        return replies.isMuted() && !isConfirmation ? NOTHING : reply;
    }

    private byte[] answer(List<String> words, Group group) {
        String name = words.getFirst().toLowerCase(Locale.ROOT);
        List<String> arguments = words.subList(1, words.size());
        if (arguments.isEmpty()
                && Set.of("auth", "acl", "client", "sentinel", "subscribe", "psubscribe")
                        .contains(name)) {
            return Answer.error("ERR wrong number of arguments for '" + name + "' command");
        }
        Answer out = new Answer(resp3);
        String subcommand = arguments.isEmpty() ? "" : arguments.getFirst().toLowerCase(Locale.ROOT);
        if (name.equals("acl")
                || name.equals("client") && Set.of("help", "reply", "unblock").contains(subcommand)) {
            if (Specs.SERVED.get(name + "|" + subcommand) instanceof CommandSpec spec
                    && !spec.allowsArguments(words.size())) {
                return Answer.error(Rejection.wrongArity(spec));
            }
            if (subcommand.equals("help")) {
                return help(name, out);
            }
        }
        long nowMs = System.currentTimeMillis();
        return switch (name) {
            case "sentinel" ->
                new SentinelSubcommands(group, sentinel.formerMasters(nowMs), out, nowMs).answer(arguments);
            case "subscribe", "psubscribe" ->
                hasRoomFor(arguments)
                        ? change(name, arguments, true)
                        : Answer.error(
                                "ERR too many subscriptions; only +switch-master, +slave, +sdown and -sdown are published");
            case "unsubscribe", "punsubscribe" -> change(name, arguments, false);
            case "ping" -> ping(arguments, out);
            case "hello" -> hello(arguments);
            case "auth", "quit" -> Answer.OK;
            case "role" ->
                out.array(2).bulk("sentinel").array(1).bulk(group.name()).bytes();
            case "info" ->
                out.verbatim(group.info(sentinel.uptimeSeconds(), sentinel.clients()))
                        .bytes();
            case "client" -> client(arguments, out);
            case "command" -> command(arguments, out);
            case "acl" -> acl(arguments, out);
            default ->
                Answer.error(
                        "ERR unknown command '" + words.getFirst() + "'. This port serves only Sentinel discovery");
        };
    }

    private static byte[] help(String container, Answer out) {
        List<String> lines = Specs.SERVED.values().stream()
                .filter(spec -> spec.fullName().startsWith(container + "|"))
                .map(spec -> spec.name().toUpperCase(Locale.ROOT))
                .toList();
        out.array(1 + lines.size()).bulk(container.toUpperCase(Locale.ROOT) + " has these subcommands here:");
        lines.forEach(out::bulk);
        return out.bytes();
    }

    private static byte[] generatePassword(List<String> arguments, Answer out) {
        String bits = arguments.size() > 1 ? arguments.get(1) : "256";
        if (!bits.matches("[1-9]\\d{0,3}") || Integer.parseInt(bits) > PASSWORD_BITS_MAX) {
            return Answer.error("ERR ACL GENPASS argument must be the number of bits for the output password,"
                    + " a positive number up to " + PASSWORD_BITS_MAX);
        }
        int digits = Math.ceilDiv(Integer.parseInt(bits), 4);
        byte[] random = new byte[digits];
        new SecureRandom().nextBytes(random);
        return out.bulk(HexFormat.of().formatHex(random).substring(0, digits)).bytes();
    }

    private static byte[] dryRun(String user, String command) {
        if (!user.equals("default")) {
            return Answer.error("ERR User '" + user + "' not found");
        }
        return ARITIES.containsKey(command.toLowerCase(Locale.ROOT))
                ? Answer.OK
                : Answer.error("ERR Command '" + command + "' not found");
    }

    /** Describes the only user, who needs no password. */
    private static byte[] acl(List<String> arguments, Answer out) {
        switch (arguments.getFirst().toLowerCase(Locale.ROOT)) {
            case "whoami" -> out.bulk("default");
            case "users" -> out.array(1).bulk("default");
            case "log" -> {
                return arguments.getLast().equalsIgnoreCase("reset")
                        ? Answer.OK
                        : out.array(0).bytes();
            }
            case "genpass" -> {
                return generatePassword(arguments, out);
            }
            case "dryrun" -> {
                return dryRun(arguments.get(1), arguments.get(2));
            }
            case "list" -> out.array(1).bulk("user default on nopass ~* &* +@all");
            case "getuser" -> {
                if (!arguments.getLast().equals("default")) {
                    return out.nullValue().bytes();
                }
                out.map(6).bulk("flags").set(2).bulk("on").bulk("nopass");
                out.bulk("passwords").array(0).bulk("commands").bulk("+@all");
                out.bulk("keys").bulk("~*").bulk("channels").bulk("&*");
                out.bulk("selectors").array(0);
            }
            case "cat" -> {
                AclCategory category = arguments.size() > 1 ? AclCategory.of(arguments.get(1)) : null;
                if (arguments.size() > 1 && category == null) {
                    return Answer.error("ERR Unknown category '" + arguments.get(1) + "'");
                }
                List<String> names = category == null
                        ? Stream.of(AclCategory.values())
                                .map(AclCategory::wireName)
                                .toList()
                        : commandsIn(category);
                names.forEach(out.array(names.size())::bulk);
            }
            default -> {
                return unknown(arguments);
            }
        }
        return out.bytes();
    }

    private static List<String> commandsIn(AclCategory category) {
        return Specs.SERVED.values().stream()
                .filter(spec -> spec.in(category))
                .map(CommandSpec::fullName)
                .toList();
    }

    /** Read on first use, which the commands of a usual handshake avoid. */
    private static final class Specs {
        static final Map<String, CommandSpec> SERVED =
                CommandTable.<Boolean>builder().registerRest(true, _ -> true).build().all().stream()
                        .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().stream()))
                        .filter(spec -> ARITIES.containsKey(spec.fullName())
                                || spec.fullName().matches(SUBCOMMANDS))
                        .collect(Collectors.toMap(CommandSpec::fullName, spec -> spec, (a, _) -> a, TreeMap::new));
    }

    private static byte[] command(List<String> arguments, Answer out) {
        String asked = arguments.isEmpty() ? "info" : arguments.getFirst().toLowerCase(Locale.ROOT);
        List<String> names = arguments.size() > 1
                ? arguments.subList(1, arguments.size())
                : List.copyOf(new TreeSet<>(ARITIES.keySet()));
        switch (asked) {
            case "count" -> out.integer(ARITIES.size());
            case "docs" -> out.map(0);
            case "list" -> ARITIES.keySet().forEach(out.array(ARITIES.size())::bulk);
            case "info" -> {
                out.array(names.size());
                names.forEach(name -> describe(name.toLowerCase(Locale.ROOT), out));
            }
            default -> {
                return unknown(arguments);
            }
        }
        return out.bytes();
    }

    private static void describe(String name, Answer out) {
        if (ARITIES.get(name) instanceof Integer arity) {
            out.array(10)
                    .bulk(name)
                    .integer(arity)
                    .array(0)
                    .integer(0)
                    .integer(0)
                    .integer(0)
                    .array(0)
                    .array(0)
                    .array(0)
                    .array(0);
        } else {
            out.nullValue();
        }
    }

    /** There are no keys to track and no clients to evict, so those settings are accepted without effect. */
    private byte[] client(List<String> arguments, Answer out) {
        return switch (arguments.getFirst().toLowerCase(Locale.ROOT)) {
            case "setname" -> {
                clientName = arguments.size() < 2 || arguments.get(1).isEmpty() ? null : arguments.get(1);
                yield Answer.OK;
            }
            case "getname" -> (clientName == null ? out.nullValue() : out.bulk(clientName)).bytes();
            case "setinfo", "tracking", "caching", "no-evict" -> Answer.OK;
            case "reply" -> reply(arguments.getLast());
            case "id" -> out.integer(id).bytes();
            case "unblock" -> out.integer(0).bytes();
            case "getredir" -> out.integer(-1).bytes();
            case "trackinginfo" ->
                out.map(3)
                        .bulk("flags")
                        .array(1)
                        .bulk("off")
                        .bulk("redirect")
                        .integer(-1)
                        .bulk("prefixes")
                        .array(0)
                        .bytes();
            case "info", "list" -> // anyone may connect, so the list omits other clients
                out.verbatim("id=%d name=%s flags=N db=0 sub=%d psub=%d user=default resp=%d\n"
                                .formatted(
                                        id,
                                        Objects.requireNonNullElse(clientName, ""),
                                        channels.size(),
                                        patterns.size(),
                                        resp3 ? 3 : 2))
                        .bytes();
            default -> unknown(arguments);
        };
    }

    private byte[] reply(String mode) {
        if (!(replies.after(mode) instanceof ReplyMode next)) {
            return Answer.error(Errors.SYNTAX);
        }
        replies = next;
        return next == ReplyMode.ON ? Answer.OK : NOTHING;
    }

    private static byte[] unknown(List<String> arguments) {
        return Answer.error("ERR unknown subcommand '" + arguments.getFirst() + "'");
    }

    private byte[] ping(List<String> arguments, Answer out) {
        if (!resp3 && subscriptions() > 0) {
            return out.array(2)
                    .bulk("pong")
                    .bulk(arguments.isEmpty() ? "" : arguments.getFirst())
                    .bytes();
        }
        return arguments.isEmpty()
                ? Answer.PONG
                : out.bulk(arguments.getFirst()).bytes();
    }

    private byte[] hello(List<String> arguments) {
        if (!arguments.isEmpty()) {
            if (!Set.of("2", "3").contains(arguments.getFirst())) {
                return Answer.error(Errors.NO_PROTOCOL);
            }
            resp3 = arguments.getFirst().equals("3");
        }
        Answer out = new Answer(resp3).map(6);
        out.bulk("server").bulk("redis").bulk("version").bulk(RedisVersion.TEXT);
        out.bulk("proto").integer(resp3 ? 3 : 2).bulk("id").integer(id);
        return out.bulk("mode").bulk("sentinel").bulk("modules").array(0).bytes();
    }

    private int subscriptions() {
        return channels.size() + patterns.size();
    }

    private boolean hasRoomFor(List<String> names) {
        return Stream.of(channels, patterns, names)
                        .flatMap(Collection::stream)
                        .mapToInt(name -> SUBSCRIPTION_OVERHEAD_BYTES + name.length())
                        .sum()
                <= SUBSCRIBED_BYTES_MAX;
    }

    private byte[] change(String command, List<String> names, boolean subscribes) {
        Set<String> held = command.startsWith("p") ? patterns : channels;
        Answer out = new Answer(resp3);
        if (names.isEmpty() && held.isEmpty()) {
            out.push(3).bulk(command).nullValue().integer(subscriptions());
        }
        for (String name : names.isEmpty() ? List.copyOf(held) : names) {
            if (subscribes) {
                held.add(name);
            } else {
                held.remove(name);
            }
            out.push(3).bulk(command).bulk(name).integer(subscriptions());
        }
        return out.bytes();
    }

    /** Returns a message once for each matching subscription. */
    byte[] message(String channel, String text) {
        Answer out = new Answer(resp3);
        if (channels.contains(channel)) {
            out.push(3).bulk("message").bulk(channel).bulk(text);
        }
        for (String pattern : patterns) {
            if (Glob.matches(pattern, channel, false)) {
                out.push(4).bulk("pmessage").bulk(pattern).bulk(channel).bulk(text);
            }
        }
        return out.bytes();
    }
}
