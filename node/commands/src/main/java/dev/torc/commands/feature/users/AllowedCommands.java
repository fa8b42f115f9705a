package dev.torc.commands.feature.users;

import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The commands and subcommands that a user may run. */
final class AllowedCommands {
    private static final String UNKNOWN = "Unknown command or category name in ACL";

    private final CommandTable<?> table;

    /** Indexes of the allowed commands in the table. */
    private final BitSet allowed = new BitSet();

    /**
     * Whether commands of later versions are allowed, too. This is so if the last rule about all commands was
     * {@code +@all}.
     */
    private boolean future;

    /** Allowed first arguments of commands that are not in {@link #allowed}, by the commands' full names. */
    private final Map<String, List<String>> firstArguments = new TreeMap<>();

    /** The rules since the last one about all commands, the oldest first: what each names, and whether it allows. */
    private final Map<String, Boolean> rules = new LinkedHashMap<>();

    /** Allows no command. */
    AllowedCommands(CommandTable<?> table) {
        this.table = table;
    }

    AllowedCommands copy() {
        AllowedCommands copy = new AllowedCommands(table);
        copy.allowed.or(allowed);
        copy.future = future;
        firstArguments.forEach((name, words) -> copy.firstArguments.put(name, new ArrayList<>(words)));
        copy.rules.putAll(rules);
        return copy;
    }

    boolean allowsAll() {
        return future && allowed.cardinality() == commandCount();
    }

    private int commandCount() {
        int[] count = {0};
        forEach(spec -> count[0]++);
        return count[0];
    }

    /** Returns whether a command is allowed with any arguments. */
    boolean allows(CommandSpec spec) {
        return allowed.get(spec.index());
    }

    boolean allows(CommandSpec spec, Arguments arguments) {
        if (allows(spec)) {
            return true;
        }
        List<String> words = firstArguments.isEmpty() ? null : firstArguments.get(spec.fullName());
        if (words != null && arguments.count() > 1) {
            for (String word : words) {
                if (arguments.is(1, word)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Applies a rule such as {@code +get}, {@code -@write} or {@code +config|get}. */
    void apply(String rule) throws RuleException {
        boolean allow = rule.charAt(0) == '+';
        String name = rule.substring(1).toLowerCase(Locale.ROOT);
        if (name.equals("@all")) {
            setAll(allow);
            return;
        }
        if (name.startsWith("@")) {
            AclCategory category = AclCategory.of(name.substring(1));
            if (category == null) {
                throw new RuleException(UNKNOWN);
            }
            setCategory(category, allow);
        } else {
            setCommand(name, allow);
        }
        String parts = name + "|";
        rules.keySet().removeIf(earlier -> earlier.equals(name) || earlier.startsWith(parts));
        rules.put(name, allow);
    }

    private void setAll(boolean allow) {
        allowed.clear();
        firstArguments.clear();
        rules.clear();
        future = allow;
        if (allow) {
            forEach(spec -> allowed.set(spec.index()));
        }
    }

    private void setCommand(String name, boolean allow) throws RuleException {
        int bar = name.indexOf('|');
        CommandSpec spec = table.own(bar < 0 ? name : name.substring(0, bar));
        if (spec == null) {
            if (isAbsent(name)) {
                return;
            }
            throw new RuleException(UNKNOWN);
        }
        if (bar < 0) {
            set(spec, allow);
            return;
        }
        String word = name.substring(bar + 1);
        if (word.isEmpty()) {
            throw new RuleException("Syntax error");
        }
        int secondBar = word.indexOf('|');
        if (secondBar >= 0) {
            boolean ofSubcommand = allow && spec.subcommand(word.substring(0, secondBar)) != null;
            throw new RuleException(ofSubcommand ? "Allowing first-arg of a subcommand is not supported" : UNKNOWN);
        }
        CommandSpec subcommand = spec.subcommand(word);
        if (subcommand != null) {
            set(subcommand, allow);
        } else if (spec.hasSubcommands() || !allow) {
            if (!isAbsent(name)) {
                throw new RuleException(UNKNOWN);
            }
        } else if (!RuleText.isWord(word)) {
            throw new RuleException("Syntax error");
        } else {
            List<String> words = firstArguments.computeIfAbsent(spec.fullName(), key -> new ArrayList<>());
            if (!words.contains(word)) {
                words.add(word);
            }
        }
    }

    /** Whether Redis has a command that this server lacks. Rules about it have no effect, so Redis's files load. */
    private boolean isAbsent(String name) {
        return table.hasSpec(name);
    }

    private void set(CommandSpec spec, boolean allow) {
        allowed.set(spec.index(), allow);
        firstArguments.remove(spec.fullName());
        spec.subcommands().forEach(subcommand -> set(subcommand, allow));
    }

    private void forEach(Consumer<CommandSpec> action) {
        for (CommandSpec spec : table.all()) {
            action.accept(spec);
            spec.subcommands().forEach(action);
        }
    }

    private void setCategory(AclCategory category, boolean allow) {
        forEach(spec -> {
            if (spec.in(category)) {
                set(spec, allow);
            }
        });
    }

    /** Returns the rules that gave these rights, in their order, without those that a later one has replaced. */
    String describe() {
        StringBuilder text = new StringBuilder(future ? "+@all" : "-@all");
        rules.forEach((name, allow) -> text.append(allow ? " +" : " -").append(name));
        return text.toString();
    }
}
