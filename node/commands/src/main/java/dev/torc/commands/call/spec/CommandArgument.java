package dev.torc.commands.call.spec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One argument in a command's documentation.
 *
 * @param type string, integer, double, key, pattern, unix-time, pure-token, or oneof and block, which contain arguments
 * @param displayText how a syntax shows it; usually its name
 * @param keySpec the index of its key spec, or -1
 * @param token the word before it, or the argument itself for a pure-token; may be empty
 * @param since the version that added it to the command: Redis's, or Torc's for an extension
 * @param isExtension whether Torc adds the argument to those of Redis
 * @param flags optional, multiple, multiple_token
 */
public record CommandArgument(
        String name,
        String type,
        String displayText,
        int keySpec,
        @Nullable String token,
        @Nullable String since,
        boolean isExtension,
        @Nullable String deprecatedSince,
        List<String> flags,
        List<CommandArgument> arguments) {

    public boolean isOptional() {
        return flags.contains("optional");
    }

    public boolean isMultiple() {
        return flags.contains("multiple");
    }

    /**
     * Reads an argument with those that it contains. {@code lines} is at its {@code argument} line, and ends at the
     * last line.
     */
    static CommandArgument read(SpecLines lines) {
        int level = lines.level();
        String[] words = lines.rest().split(" ", -1);
        String display = words[0];
        int keySpec = -1;
        String token = null;
        String since = null;
        String deprecated = null;
        List<String> flags = new ArrayList<>();
        for (int i = 2; i < words.length; i++) {
            int equals = words[i].indexOf('=');
            String value = words[i].substring(equals + 1);
            switch (equals < 0 ? "" : words[i].substring(0, equals)) {
                case "" -> flags.add(value);
                case "key" -> keySpec = Integer.parseInt(value);
                case "since" -> since = value;
                case "deprecated" -> deprecated = value;
                case "display" -> display = value;
                case "token" -> token = value;
                default -> throw lines.unexpected();
            }
        }
        List<CommandArgument> inside = new ArrayList<>();
        while (lines.advanceInside(level)) {
            inside.add(read(lines));
        }
        return new CommandArgument(
                words[0],
                words[1],
                display,
                keySpec,
                token,
                since == null ? null : since.replace(CommandDocs.OF_TORC, ""),
                since != null && since.startsWith(CommandDocs.OF_TORC),
                deprecated,
                List.copyOf(flags),
                List.copyOf(inside));
    }
}
