package dev.torc.commands.call.spec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Writes the page of all commands, {@code docs/commands.md}. */
public final class CommandsPage {
    private final StringBuilder out = new StringBuilder();

    private CommandsPage() {}

    /** Returns the page in Markdown. */
    public static String of(CommandTable<?> table) {
        CommandsPage page = new CommandsPage();
        page.write(table);
        return page.out.toString();
    }

    private void write(CommandTable<?> table) {
        Map<String, List<CommandSpec>> groups = new TreeMap<>();
        for (CommandSpec spec : table.all()) {
            groups.computeIfAbsent(spec.group(), _ -> new ArrayList<>())
                    .addAll(spec.hasSubcommands() ? spec.subcommands() : List.of(spec));
        }
        out.append("# Commands\n\n")
                .append("<!-- Generated from the command specs; do not edit. -->\n\n")
                .append("Commands work as in Redis, apart from the [differences](differences.md). Those that Torc ")
                .append("adds or extends have a\nfull entry here, and `COMMAND DOCS` describes all of them. ")
                .append("Versions are Redis's, unless they name Torc.\n");
        groups.forEach((group, specs) -> {
            specs.removeIf(spec -> spec.name().equals("help"));
            specs.sort(Comparator.comparing(CommandsPage::title));
            out.append("\n## ").append(titleOf(group)).append("\n\n");
            out.append("| command | what it does | since | complexity |\n|---|---|---|---|\n");
            for (CommandSpec spec : specs) {
                row(spec);
            }
            specs.stream().filter(CommandsPage::hasEntry).forEach(this::section);
        });
    }

    private static boolean hasEntry(CommandSpec spec) {
        return spec.docs().isExtension() || hasExtension(spec.docs().arguments());
    }

    private static boolean hasExtension(List<CommandArgument> arguments) {
        return arguments.stream().anyMatch(argument -> argument.isExtension() || hasExtension(argument.arguments()));
    }

    private static String titleOf(String group) {
        return group.substring(0, 1).toUpperCase(Locale.ROOT) + group.substring(1);
    }

    private void row(CommandSpec spec) {
        CommandDocs docs = spec.docs();
        String name = title(spec);
        out.append("| ")
                .append(hasEntry(spec) ? "[" + name + "](#" + anchor(name) + ")" : name)
                .append(" | ");
        out.append(cell(docs.summary()))
                .append(" | ")
                .append(docs.isExtension() ? "Torc " : "")
                .append(docs.since())
                .append(" | ");
        String complexity = docs.complexity();
        out.append(complexity == null ? "" : cell(complexity)).append(" |\n");
    }

    private void section(CommandSpec spec) {
        CommandDocs docs = spec.docs();
        out.append("\n### ").append(title(spec)).append("\n\n");
        out.append("```\n").append(title(spec) + CommandUsage.arguments(spec)).append("\n```\n\n");
        out.append(docs.summary()).append(docs.summary().endsWith(".") ? "" : ".");
        if (docs.deprecatedSince() != null) {
            out.append(" Deprecated since ").append(docs.deprecatedSince());
            out.append(", replaced by ").append(docs.replacedBy()).append('.');
        }
        out.append("\n\n- arity ").append(spec.arity());
        for (String line : facts(spec)) {
            out.append("\n- ").append(line);
        }
        out.append('\n');
        for (CommandDocs.Change change : docs.history()) {
            out.append("- since ")
                    .append(change.version())
                    .append(": ")
                    .append(change.text())
                    .append('\n');
        }
    }

    private static List<String> facts(CommandSpec spec) {
        List<String> facts = new ArrayList<>();
        List<String> flags = spec.flagNames();
        if (!flags.isEmpty()) {
            facts.add("flags " + String.join(", ", flags));
        }
        facts.add("categories " + String.join(", ", spec.categoryNames()));
        if (spec.firstKey() != 0 || spec.hasMovableKeys()) {
            facts.add("keys first " + spec.firstKey() + ", last " + spec.lastKey() + ", step " + spec.keyStep()
                    + (spec.hasMovableKeys() ? ", movable" : ""));
        }
        if (!spec.tips().isEmpty()) {
            facts.add("tips " + String.join(", ", spec.tips()));
        }
        return facts;
    }

    private static String anchor(String title) {
        return title.toLowerCase(Locale.ROOT).replace(' ', '-').replace(".", "");
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    /** Returns the full name as users type it: {@code CONFIG GET}. */
    private static String title(CommandSpec spec) {
        return spec.fullName().replace('|', ' ').toUpperCase(Locale.ROOT);
    }
}
