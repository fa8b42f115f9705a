package dev.torc.commands.feature.users;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.memory.Memory;
import dev.torc.protocol.text.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Commands, keys, channels and databases that may be used together. A user has one such set, and perhaps more in
 * selectors. A command runs if one set allows all of it. Must not be changed after it was published.
 */
final class Permissions {
    /** The result of a check. A later constant means that more of the command was allowed. */
    enum Verdict {
        COMMAND("command"),
        DATABASE("database"),
        KEY("key"),
        CHANNEL("channel"),
        ALLOWED("");

        private final String reason;

        Verdict(String reason) {
            this.reason = reason;
        }

        /** Returns the reason that ACL LOG shows. */
        String reason() {
            return reason;
        }

        /** Returns the error to reply. */
        String error(String user, CommandSpec spec, AdmissionCheck.Context context) {
            return switch (context) {
                case SCRIPT -> "ERR ACL failure in script: " + briefly(user, spec);
                case EXEC ->
                    "NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC"
                            + " call. This command is no longer allowed for the following reason: no permission to "
                            + switch (this) {
                                case COMMAND -> "execute the command or subcommand";
                                case DATABASE -> "use its database";
                                case KEY -> "touch the specified keys";
                                default -> "access one of the channels used as arguments";
                            };
                default -> "NOPERM " + briefly(user, spec);
            };
        }

        /** Says what is not allowed, without the name of the key or channel. */
        private String briefly(String user, CommandSpec spec) {
            return this == KEY || this == CHANNEL ? "No permissions to access a " + reason : inFull(user, spec, "");
        }

        /** Says what is not allowed. {@code object} is the key or channel. */
        String inFull(String user, CommandSpec spec, String object) {
            return "User " + user + " has no permissions to "
                    + switch (this) {
                        case COMMAND -> "run the '" + spec.fullName() + "' command";
                        case DATABASE -> "use the database of the '" + spec.fullName() + "' command";
                        default -> "access the '" + object + "' " + reason;
                    };
        }
    }

    private final AllowedCommands commands;
    private final List<KeyPattern> keys = new ArrayList<>();
    private final List<byte[]> channels = new ArrayList<>();
    private boolean allChannels;
    private Databases databases = Databases.ALL;

    Permissions(CommandTable<?> table, boolean allChannels) {
        this.commands = new AllowedCommands(table);
        this.allChannels = allChannels;
    }

    private Permissions(Permissions from) {
        commands = from.commands.copy();
        keys.addAll(from.keys);
        channels.addAll(from.channels);
        allChannels = from.allChannels;
        databases = from.databases;
    }

    Permissions copy() {
        return new Permissions(this);
    }

    // ---- rules

    /** Applies a rule about commands, keys, channels or databases. Fails if it is not such a rule. */
    void apply(String rule) throws RuleException {
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "allkeys" -> allKeys();
            case "resetkeys" -> keys.clear();
            case "allchannels" -> allChannels();
            case "resetchannels" -> {
                allChannels = false;
                channels.clear();
            }
            case "allcommands" -> commands.apply("+@all");
            case "nocommands" -> commands.apply("-@all");
            case "alldbs" -> databases = Databases.ALL;
            case "resetdbs" -> databases = Databases.NONE;
            default -> applyByFirstCharacter(rule);
        }
    }

    private void applyByFirstCharacter(String rule) throws RuleException {
        char first = rule.isEmpty() ? 0 : rule.charAt(0);
        if ((first == '+' || first == '-') && rule.length() > 1) {
            commands.apply(rule);
        } else if (first == '~') {
            addKeys(rule.substring(1), true, true);
        } else if (first == '%') {
            int tilde = rule.indexOf('~');
            String ways = (tilde < 0 ? rule.substring(1) : rule.substring(1, tilde)).toUpperCase(Locale.ROOT);
            requireRoomForKeys();
            if (!ways.matches("[RW]+")) {
                throw new RuleException("Syntax error");
            }
            addKeys(tilde < 0 ? "" : rule.substring(tilde + 1), ways.contains("R"), ways.contains("W"));
        } else if (first == '&') {
            addChannel(rule.substring(1));
        } else if (rule.toLowerCase(Locale.ROOT).startsWith(Databases.RULE)) {
            databases = Databases.of(rule.substring(Databases.RULE.length()));
        } else {
            throw new RuleException("Syntax error");
        }
    }

    private void allKeys() {
        keys.clear();
        keys.add(new KeyPattern(new byte[] {'*'}, true, true));
    }

    private boolean hasAllKeys() {
        return keys.size() == 1 && keys.getFirst().isEverything();
    }

    private void requireRoomForKeys() throws RuleException {
        if (hasAllKeys()) {
            throw new RuleException("Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does"
                    + " not have any effect. Try 'resetkeys' to start with an empty list of patterns");
        }
    }

    private void addKeys(String glob, boolean reads, boolean writes) throws RuleException {
        KeyPattern added = new KeyPattern(pattern(glob), reads, writes);
        if (added.isEverything()) {
            allKeys();
            return;
        }
        requireRoomForKeys();
        for (int i = 0; i < keys.size(); i++) {
            KeyPattern known = keys.get(i);
            if (known.isLike(added)) {
                keys.set(i, new KeyPattern(known.glob(), known.reads() || reads, known.writes() || writes));
                return;
            }
        }
        keys.add(added);
    }

    private void allChannels() {
        allChannels = true;
        channels.clear();
    }

    private void addChannel(String glob) throws RuleException {
        if (glob.equals("*")) {
            allChannels();
            return;
        }
        if (allChannels) {
            throw new RuleException("Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and"
                    + " does not have any effect. Try 'resetchannels' to start with an empty list of channels");
        }
        byte[] added = pattern(glob);
        if (channels.stream().noneMatch(known -> Arrays.equals(known, added))) {
            channels.add(added);
        }
    }

    private static byte[] pattern(String text) throws RuleException {
        if (!RuleText.isWord(text)) {
            throw new RuleException("Syntax error");
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    String commandRules() {
        return commands.describe();
    }

    String keyRules() {
        return keys.stream().map(KeyPattern::rule).collect(Collectors.joining(" "));
    }

    String channelRules() {
        return allChannels
                ? "&*"
                : channels.stream()
                        .map(name -> "&" + new String(name, StandardCharsets.ISO_8859_1))
                        .collect(Collectors.joining(" "));
    }

    /**
     * Returns rules for the databases. The text is empty if all are allowed, because Redis does not know these rules.
     */
    String databaseRules() {
        return databases.rule();
    }

    /** Returns all rules in an order in which they can be applied again. */
    String rules() {
        String resets = allChannels ? "" : "resetchannels";
        return List.of(keyRules(), resets, channelRules(), databaseRules(), commandRules()).stream()
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    // ---- questions

    boolean readsAllKeys() {
        return keys.stream().anyMatch(pattern -> pattern.reads() && pattern.matchesAll());
    }

    /** Returns the patterns of keys that hold in a database. */
    Stream<KeyPattern> keysIn(int db) {
        return databases.has(db) ? keys.stream() : Stream.empty();
    }

    boolean hasAllDatabases() {
        return databases.isEverything();
    }

    boolean allowsCommand(CommandSpec spec) {
        return commands.allows(spec);
    }

    boolean allowsOnAllKeys(CommandSpec spec) {
        return commands.allows(spec) && readsAllKeys() && databases.isEverything();
    }

    boolean allowsEverything() {
        return databases.isEverything() && allChannels && hasAllKeys() && commands.allowsAll();
    }

    /**
     * Checks a command's arguments.
     *
     * @param found positions of the command's keys
     * @param db the client's database
     * @param wrong gets the index of the argument that is not allowed
     */
    Verdict verdict(CommandSpec spec, Arguments arguments, KeyPositions found, int db, int[] wrong) {
        if (!spec.isNoAuth() && !commands.allows(spec, arguments)) {
            return Verdict.COMMAND;
        }
        if (!databases.allow(spec, arguments, db)) {
            wrong[0] = 0;
            return Verdict.DATABASE;
        }
        for (int i = 0; i < found.count(); i++) {
            if (!allowsKey(arguments, found, i)) {
                wrong[0] = found.position(i);
                return Verdict.KEY;
            }
        }
        int unnamed = firstDeniedBeyondKeys(spec, arguments);
        if (unnamed >= 0) {
            wrong[0] = unnamed;
            return Verdict.KEY;
        }
        if (!allChannels) {
            int last = spec.has(Trait.SUBSCRIBES) ? arguments.count() - 1 : spec.has(Trait.PUBLISHES) ? 1 : 0;
            for (int i = 1; i <= last; i++) {
                if (!allowsChannel(arguments.address(i), arguments.length(i), spec.has(Trait.PATTERNS))) {
                    wrong[0] = i;
                    return Verdict.CHANNEL;
                }
            }
        }
        return Verdict.ALLOWED;
    }

    /** Returns the position of the argument by which a command reaches keys that it may not write, or -1. */
    private int firstDeniedBeyondKeys(CommandSpec spec, Arguments arguments) {
        if (spec.has(Trait.CHANGES_ANY_KEY)) {
            return keys.stream().anyMatch(pattern -> pattern.writes() && pattern.matchesAll()) ? -1 : 0;
        }
        if (spec.has(Trait.NAMES_PATTERN)) {
            return writesAllMatches(arguments.address(2), arguments.length(2)) ? -1 : 2;
        }
        return TagNames.firstDenied(spec, arguments, keys);
    }

    private boolean writesAllMatches(long glob, int length) {
        return keys.stream().anyMatch(pattern -> pattern.writesAllMatches(glob, length));
    }

    /** Returns whether a command is allowed on its only key, whichever access to it the arguments imply. */
    boolean allowsShort(CommandSpec spec, Arguments arguments, int db) {
        return commands.allows(spec)
                && databases.allow(spec, arguments, db)
                && allowsKey(arguments, spec.firstKey(), true, true)
                && firstDeniedBeyondKeys(spec, arguments) < 0;
    }

    private boolean allowsKey(Arguments arguments, KeyPositions found, int i) {
        boolean read = found.has(i, KeyFlag.ACCESS);
        boolean write = found.has(i, KeyFlag.INSERT) || found.has(i, KeyFlag.DELETE) || found.has(i, KeyFlag.UPDATE);
        return allowsKey(arguments, found.position(i), read, write);
    }

    private boolean allowsKey(Arguments arguments, int at, boolean read, boolean write) {
        for (int p = 0; p < keys.size(); p++) {
            if (keys.get(p).allows(arguments.address(at), arguments.length(at), read, write)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a channel or pattern may be subscribed to. A pattern must be equal to one of the allowed
     * patterns.
     */
    boolean allowsChannel(long name, int length, boolean isPattern) {
        if (allChannels) {
            return true;
        }
        for (byte[] channel : channels) {
            if (isPattern
                    ? Arrays.equals(channel, Memory.toArray(name, length))
                    : Glob.matches(channel, name, length, false)) {
                return true;
            }
        }
        return false;
    }

    boolean allowsChannel(byte[] name, boolean isPattern) {
        if (allChannels) {
            return true;
        }
        for (byte[] channel : channels) {
            if (isPattern ? Arrays.equals(channel, name) : Glob.matches(channel, name, false)) {
                return true;
            }
        }
        return false;
    }
}
