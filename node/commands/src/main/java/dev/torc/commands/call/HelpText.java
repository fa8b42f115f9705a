package dev.torc.commands.call;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandUsage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The replies of HELP subcommands: what the specs say about the container's other subcommands. */
final class HelpText {
    private HelpText() {}

    /** Runs the HELP subcommand of any container. */
    static void reply(Call call) {
        CommandSpec container = call.spec().container();
        List<String> lines = container == null ? List.of() : lines(container);
        call.reply().array(lines.size());
        lines.forEach(call.reply()::simple);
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
