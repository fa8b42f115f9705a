package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.KeyFinder;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.LaterArguments;
import dev.torc.commands.call.spec.Modules;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Glob;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * COMMAND and its subcommands: the command table for clients. It is in the order of the spec files; Redis's order is
 * that of a hash table.
 */
public final class CommandCommand {
    private static final ErrorReply INVALID_COMMAND = ErrorReply.of("ERR Invalid command specified");
    private static final ErrorReply NO_KEYS = ErrorReply.of("ERR The command has no key arguments");
    private static final ErrorReply INVALID_COUNT =
            ErrorReply.of("ERR Invalid number of arguments specified for command");
    private static final ErrorReply INVALID_ARGUMENTS = ErrorReply.of("ERR Invalid arguments specified for command");

    private CommandCommand() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("command", call -> all(table(call), call.reply()))
                .on(
                        "command|count",
                        call -> call.reply().integer(table(call).all().size()))
                .on("command|info", call -> info(table(call), call, call.reply()))
                .on("command|docs", call -> docs(table(call), call, call.reply()))
                .on("command|list", call -> list(table(call), call, call.reply()))
                .on("command|getkeys", call -> getKeys(table(call), call, false, call.reply()))
                .on("command|getkeysandflags", call -> getKeys(table(call), call, true, call.reply()));
    }

    private static CommandTable<?> table(Call call) {
        return call.server().commands().table();
    }

    private static void all(CommandTable<?> table, Reply reply) {
        Collection<CommandSpec> specs = table.all();
        reply.array(specs.size());
        for (CommandSpec spec : specs) {
            CommandInfoReply.write(spec, reply);
        }
    }

    /** COMMAND INFO [name ...]. */
    public static void info(CommandTable<?> table, Arguments args, Reply reply) {
        if (args.count() == 2) {
            all(table, reply);
            return;
        }
        reply.array(args.count() - 2);
        for (int i = 2; i < args.count(); i++) {
            CommandSpec spec = table.lookupFullName(args.text(i));
            if (spec == null) {
                reply.nullValue();
            } else {
                CommandInfoReply.write(spec, reply);
            }
        }
    }

    /** COMMAND DOCS [name ...]. Unknown names are left out. */
    public static void docs(CommandTable<?> table, Arguments args, Reply reply) {
        List<CommandSpec> specs = named(table, args);
        reply.map(specs.size());
        for (CommandSpec spec : specs) {
            CommandDocsReply.writeEntry(spec, reply);
        }
    }

    /** COMMAND LIST [FILTERBY (MODULE name | ACLCAT category | PATTERN pattern)]. */
    public static void list(CommandTable<?> table, Arguments args, Reply reply) {
        Predicate<CommandSpec> wanted = filter(args);
        if (wanted == null) {
            reply.error(Errors.SYNTAX);
            return;
        }
        reply.texts(table.all().stream()
                .flatMap(CommandCommand::withSubcommands)
                .filter(wanted)
                .map(CommandSpec::fullName)
                .toList());
    }

    /** Returns the filter, or null if the arguments are none. */
    private static @Nullable Predicate<CommandSpec> filter(Arguments args) {
        if (args.count() == 2) {
            return _ -> true;
        }
        if (args.count() != 5 || !args.is(2, "filterby")) {
            return null;
        }
        String value = args.text(4);
        if (args.is(3, "module")) {
            return spec -> Modules.has(value, spec);
        }
        if (args.is(3, "aclcat")) {
            AclCategory category = AclCategory.of(value);
            return spec -> category != null && spec.in(category);
        }
        return args.is(3, "pattern") ? spec -> Glob.matches(value, spec.fullName(), true) : null;
    }

    /** COMMAND GETKEYS and COMMAND GETKEYSANDFLAGS. */
    public static void getKeys(CommandTable<?> table, Arguments args, boolean withFlags, Reply reply) {
        Arguments inner = new LaterArguments(args, 2);
        CommandSpec spec = table.resolve(inner);
        if (spec == null) {
            reply.error(INVALID_COMMAND);
            return;
        }
        if (spec.keySpecs().stream().allMatch(key -> key.has(KeyFlag.NOT_KEY))) {
            reply.error(NO_KEYS);
            return;
        }
        if (!spec.allowsArguments(inner.count())) {
            reply.error(INVALID_COUNT);
            return;
        }
        KeyPositions keys = new KeyPositions();
        if (!KeyFinder.find(spec, inner, keys) && !spec.has(CommandFlag.NO_MANDATORY_KEYS)) {
            reply.error(INVALID_ARGUMENTS);
            return;
        }
        reply.array(keys.count());
        for (int i = 0; i < keys.count(); i++) {
            int position = keys.position(i);
            if (withFlags) {
                reply.array(2);
            }
            reply.bulk(inner.address(position), inner.length(position));
            if (withFlags) {
                CommandInfoReply.simpleSet(keys.flagNames(i), reply);
            }
        }
    }

    /** Returns the commands that the arguments from 2 on name, or all if there are none. Unknown names are left out. */
    static List<CommandSpec> named(CommandTable<?> table, Arguments args) {
        List<CommandSpec> specs = new ArrayList<>(args.count() == 2 ? table.all() : List.of());
        for (int i = 2; i < args.count(); i++) {
            CommandSpec spec = table.lookupFullName(args.text(i));
            if (spec != null) {
                specs.add(spec);
            }
        }
        return specs;
    }

    static Stream<CommandSpec> withSubcommands(CommandSpec spec) {
        return Stream.concat(Stream.of(spec), spec.subcommands().stream());
    }
}
