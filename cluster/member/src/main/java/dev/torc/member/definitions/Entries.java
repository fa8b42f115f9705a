package dev.torc.member.definitions;

import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.topology.MalformedException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Definitions as text. Each has the line {@code KIND NAME-LENGTH TEXT-LENGTH}, then name, text and a line feed. */
final class Entries {
    private Entries() {}

    static String encode(Map<Subject, String> entries) {
        StringBuilder out = new StringBuilder();
        entries.forEach((key, text) -> {
            out.append(key.kind().name().toLowerCase(Locale.ROOT));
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
                entries.put(new Subject(kind, text.substring(name, value)), text.substring(value, end));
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
