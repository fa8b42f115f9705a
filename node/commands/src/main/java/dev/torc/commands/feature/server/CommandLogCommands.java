package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.feature.stats.CommandLog;
import dev.torc.commands.feature.stats.CommandLogs;
import dev.torc.commands.feature.stats.LoggedCommand;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * COMMANDLOG and SLOWLOG: show recent commands that were slow, large, or had a large reply. A proxy reads the arguments
 * and writes the entries with the same code.
 */
public final class CommandLogCommands {
    private static final int SHOWN_BY_DEFAULT = 10;

    /** The logs, named in COMMANDLOG with a hyphen for the underscore. */
    public enum Type {
        SLOW,
        LARGE_REQUEST,
        LARGE_REPLY
    }

    /**
     * What a subcommand asks for.
     *
     * @param count how many entries GET shows; -1 for all
     */
    public record Question(Type type, long count) {}

    private CommandLogCommands() {}

    static void register(CommandRegistry.Builder commands) {
        for (String subcommand : List.of("get", "len", "reset")) {
            commands.on("slowlog|" + subcommand, call -> run(true, call));
            commands.on("commandlog|" + subcommand, call -> run(false, call));
        }
    }

    private static void run(boolean isSlowLog, Call call) {
        Reply reply = call.reply();
        Question question = read(isSlowLog, call, reply);
        if (question == null) {
            return;
        }
        CommandLogs logs = CommandLogs.of(call.server());
        CommandLog log = switch (question.type) {
            case SLOW -> logs.slow();
            case LARGE_REQUEST -> logs.largeRequests();
            case LARGE_REPLY -> logs.largeReplies();
        };
        if (call.is(1, "len")) {
            reply.integer(log.size());
        } else if (call.is(1, "reset")) {
            log.clear();
            reply.ok();
        } else {
            List<CommandLog.Entry> entries = log.newest(question.count);
            reply.array(entries.size());
            entries.forEach(entry -> write(entry, 0, reply));
        }
    }

    /**
     * Reads the arguments of GET, LEN or RESET. Returns null after an error reply.
     *
     * @param isSlowLog whether the command is SLOWLOG, which names no log
     */
    public static @Nullable Question read(boolean isSlowLog, Arguments words, Reply reply) {
        if (isSlowLog && words.count() > 3) {
            reply.error(Errors.wrongSubcommandArity(words.text(1), "SLOWLOG"));
            return null;
        }
        boolean hasCount = words.is(1, "get") && words.count() > 2;
        if (hasCount && (!words.isInteger(2) || words.integer(2) < -1)) {
            reply.error(Errors.SLOWLOG_COUNT);
            return null;
        }
        for (Type type : Type.values()) {
            String word = type.name().toLowerCase(Locale.ROOT).replace('_', '-');
            if (isSlowLog || words.is(words.count() - 1, word)) {
                return new Question(isSlowLog ? Type.SLOW : type, hasCount ? words.integer(2) : SHOWN_BY_DEFAULT);
            }
        }
        reply.error(ServerErrors.UNKNOWN_LOG);
        return null;
    }

    /** @param more how many elements the caller adds to the entry */
    public static void write(CommandLog.Entry entry, int more, Reply reply) {
        LoggedCommand command = entry.command();
        reply.array(6 + more);
        reply.integer(entry.id());
        reply.integer(command.unixSeconds());
        reply.integer(entry.value());
        reply.bulks(command.arguments());
        reply.bulk(command.clientAddress());
        reply.bulk(command.clientName());
    }
}
