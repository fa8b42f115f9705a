package dev.torc.commands.call;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandUsage;
import dev.torc.protocol.reply.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The replies of HELP subcommands: what the specs say about the container's other subcommands. */
public final class HelpText {
    private HelpText() {}

    /** Runs the HELP subcommand of any container. */
    static void reply(Call call) {
        reply(call.spec(), call.reply());
    }

    /** Writes the reply of a HELP subcommand. */
    public static void reply(CommandSpec help, Reply reply) {
        CommandSpec container = help.container();
        List<String> lines = container == null ? List.of() : lines(container);
        reply.array(lines.size());
        lines.forEach(reply::simple);
    }

    private static List<String> lines(CommandSpec container) {
        List<String> lines = new ArrayList<>();
        lines.add(container.name().toUpperCase(Locale.ROOT) + " <subcommand> [<argument> ...]");
        container.subcommands().stream()
                .sorted(Comparator.comparing(CommandSpec::name))
                .forEach(subcommand -> {
                    lines.add(CommandUsage.withoutContainer(subcommand));
                    lines.add("    " + subcommand.docs().summary() + ".");
                });
        return lines;
    }
}
