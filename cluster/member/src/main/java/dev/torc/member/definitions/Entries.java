package dev.torc.member.definitions;

import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.topology.MalformedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Definitions as text. Each has the line {@code KIND NAME-LENGTH TEXT-LENGTH}, then name, text and a line feed.
 *
 * <p>Nodes of format level 3 refuse all definitions if one has a kind that they do not know. So newer kinds are written
 * as {@code configured}, with the true kind and a space before the name. No user has a space in its name, so these
 * nodes keep such an entry and pass over it.
 */
final class Entries {
    private static final List<Kind> NEWER =
            List.of(Kind.RULE, Kind.NODE_RULE, Kind.INDEX, Kind.SETTING, Kind.NODE_MEMORY);

    private Entries() {}

    private static String word(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static Subject toWritten(Subject key) {
        return NEWER.contains(key.kind()) ? new Subject(Kind.CONFIGURED, word(key.kind()) + " " + key.name()) : key;
    }

    private static Subject fromWritten(Kind kind, String name) {
        for (Kind newer : NEWER) {
            if (kind == Kind.CONFIGURED && name.startsWith(word(newer) + " ")) {
                return new Subject(newer, name.substring(name.indexOf(' ') + 1));
            }
        }
        return new Subject(kind, name);
    }

    static String encode(Map<Subject, String> entries) {
        StringBuilder out = new StringBuilder();
        entries.forEach((subject, text) -> {
            Subject key = toWritten(subject);
            out.append(word(key.kind()));
            out.append(' ').append(key.name().length()).append(' ').append(text.length());
            out.append('\n').append(key.name()).append(text).append('\n');
        });
        return out.toString();
    }

    /** @throws MalformedException if the text is damaged */
    static Map<Subject, String> decode(String text) {
        Map<Subject, String> entries = new LinkedHashMap<>();
        int at = 0;
        try {
            while (at < text.length()) {
                int name = text.indexOf('\n', at) + 1;
                String[] fields = text.substring(at, name - 1).split(" ", 3);
                int value = name + Integer.parseInt(fields[1]);
                int end = value + Integer.parseInt(fields[2]);
                Kind kind = Kind.valueOf(fields[0].toUpperCase(Locale.ROOT));
                entries.put(fromWritten(kind, text.substring(name, value)), text.substring(value, end));
                if (text.charAt(end) != '\n') {
                    throw damaged(at);
                }
                at = end + 1;
            }
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw damaged(at);
        }
        return entries;
    }

    private static MalformedException damaged(int at) {
        return new MalformedException("definition at byte " + at + " (expected: kind, two lengths, name and text)");
    }
}
