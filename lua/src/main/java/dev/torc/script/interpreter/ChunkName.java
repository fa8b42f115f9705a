package dev.torc.script.interpreter;

import dev.torc.script.value.LuaString;

/** Makes the name that error texts use for a chunk from {@code loadstring}. */
final class ChunkName {
    /** Size of Lua's buffer for the name, including the final zero. */
    static final int LENGTH = 60;

    static final int LENGTH_IN_SYNTAX_ERRORS = 80;
    private static final int AROUND_FILE = 8;
    private static final int AROUND_SOURCE = 17;

    private ChunkName() {}

    /**
     * Returns the name to show. "=name" and "@name" are names. Anything else is the source, whose first line is shown.
     */
    static String shown(LuaString given, int length) {
        String name = given.upToNul().toString();
        if (name.startsWith("=")) {
            return name.substring(1, Math.min(name.length(), length));
        }
        if (name.startsWith("@")) {
            String file = name.substring(1);
            int excess = file.length() - (length - AROUND_FILE);
            return excess <= 0 ? file : "..." + file.substring(excess);
        }
        String line = upTo(upTo(name, "\n"), "\r");
        line = line.substring(0, Math.min(line.length(), length - AROUND_SOURCE));
        return "[string \"" + line + (line.length() < name.length() ? "..." : "") + "\"]";
    }

    private static String upTo(String text, String end) {
        int at = text.indexOf(end);
        return at < 0 ? text : text.substring(0, at);
    }
}
