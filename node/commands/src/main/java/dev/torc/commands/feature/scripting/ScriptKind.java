package dev.torc.commands.feature.scripting;

/** The two ways to run Lua. A constant's name is that of the command whose subcommand KILL stops it. */
enum ScriptKind {
    SCRIPT("user_script"),
    FUNCTION("user_function");

    private final String chunkName;

    ScriptKind(String chunkName) {
        this.chunkName = chunkName;
    }

    /** Returns what errors call the source text. */
    String chunkName() {
        return chunkName;
    }

    /** Returns the reply to other commands while such a script keeps the server busy. */
    String busyError() {
        return "BUSY Redis is busy running a script. You can only call " + name() + " KILL or SHUTDOWN NOSAVE.";
    }
}
