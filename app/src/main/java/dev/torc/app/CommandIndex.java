package dev.torc.app;

import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The command list of {@code torc --help}: grouped by purpose, with the first line of each description. */
final class CommandIndex {
    private record Group(String title, List<String> commands) {}

    private static final List<Group> GROUPS = List.of(
            new Group("Run a cache", List.of("server", "up", "manager", "proxy", "cluster")),
            new Group("Keep it fresh", List.of("shield", "follow", "cache", "relay", "regions")),
            new Group("Inspect it", List.of("console", "sql", "script", "check")),
            new Group("Move data", List.of("sync", "warm", "backup", "restore")),
            new Group("Measure and plan", List.of("bench", "replay", "prefixes", "compression", "plan")),
            new Group("Build Torc", List.of("test", "lint", "package", "train")));

    private CommandIndex() {}

    static void install(CommandLine root) {
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> render(root));
    }

    private static String render(CommandLine root) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            text.append("%n%s:%n".formatted(group.title()));
            for (String name : group.commands()) {
                UsageMessageSpec usage = Objects.requireNonNull(
                                root.getSubcommands().get(name))
                        .getCommandSpec()
                        .usageMessage();
                String[] lines = usage.header().length > 0 ? usage.header() : usage.description();
                text.append("  %-12s %s%n".formatted(name, lines[0]));
            }
        }
        return text + "%nRun 'torc help COMMAND' for details.%n".formatted();
    }
}
