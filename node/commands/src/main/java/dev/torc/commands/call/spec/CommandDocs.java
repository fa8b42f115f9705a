package dev.torc.commands.call.spec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A command's documentation for COMMAND DOCS.
 *
 * @param since the first version of Redis that had the command, or of Torc for an extension
 * @param isExtension whether Torc adds the command to those of Redis
 * @param complexity null for the few commands without one
 * @param flags {@code deprecated}, {@code syscmd}
 * @param deprecatedSince a version, or null
 */
public record CommandDocs(
        String summary,
        String since,
        boolean isExtension,
        @Nullable String complexity,
        List<String> flags,
        @Nullable String deprecatedSince,
        @Nullable String replacedBy,
        List<Change> history,
        List<CommandArgument> arguments) {

    /** A change of the command in a version. */
    public record Change(String version, String text) {}

    /** Stands before a version of Torc in a spec. */
    static final String OF_TORC = "torc-";

    /** Documentation by file, then by full name. Each file is read once, as a whole. */
    private static final Map<String, Map<String, CommandDocs>> READ = new ConcurrentHashMap<>();

    static CommandDocs of(CommandSpec spec) {
        CommandDocs docs = READ.computeIfAbsent(spec.file(), file -> readAll(SpecLines.ofGroup(file)))
                .get(spec.fullName());
        if (docs == null) {
            throw new IllegalStateException("no docs for " + spec.fullName());
        }
        return docs;
    }

    static Map<String, CommandDocs> readAll(SpecLines lines) {
        Map<String, CommandDocs> all = new HashMap<>();
        String name = "";
        while (lines.advance()) {
            if (lines.keyword().equals("command")) {
                name = lines.rest();
            } else if (lines.keyword().equals("docs")) {
                all.put(name, read(lines));
            }
        }
        return all;
    }

    /** Reads a {@code docs} block. {@code lines} is at its first line, and ends at its last. */
    private static CommandDocs read(SpecLines lines) {
        int level = lines.level();
        Map<String, String> fields = new HashMap<>();
        List<Change> history = new ArrayList<>();
        List<CommandArgument> arguments = new ArrayList<>();
        while (lines.advanceInside(level)) {
            switch (lines.keyword()) {
                case "history" -> history.add(new Change(firstWord(lines.rest()), afterFirstWord(lines.rest())));
                case "argument" -> arguments.add(CommandArgument.read(lines));
                case "summary", "since", "complexity", "flags", "deprecated" ->
                    fields.put(lines.keyword(), lines.rest());
                default -> throw lines.unexpected();
            }
        }
        String flags = fields.get("flags");
        String deprecated = fields.get("deprecated");
        String since = fields.getOrDefault("since", "");
        return new CommandDocs(
                fields.getOrDefault("summary", ""),
                since.replace(OF_TORC, ""),
                since.startsWith(OF_TORC),
                fields.get("complexity"),
                flags == null ? List.of() : List.of(flags.split(" ", -1)),
                deprecated == null ? null : firstWord(deprecated),
                deprecated == null ? null : afterFirstWord(deprecated),
                List.copyOf(history),
                List.copyOf(arguments));
    }

    private static String firstWord(String text) {
        int space = text.indexOf(' ');
        return space < 0 ? text : text.substring(0, space);
    }

    private static String afterFirstWord(String text) {
        int space = text.indexOf(' ');
        return space < 0 ? "" : text.substring(space + 1);
    }
}
