package dev.torc.commands.feature.formats;

import dev.torc.store.FormatLevel;

/**
 * The highest {@link FormatLevel} that data may have, because an older server has to hold it too.
 *
 * @param server that server, for errors: {@code node 10.0.0.2:6379}
 */
public record FormatLimit(int level, String server) {
    /** No older server is known. */
    public static final FormatLimit NONE = new FormatLimit(FormatLevel.CURRENT, "this server");

    public FormatLimit lower(FormatLimit other) {
        return other.level < level ? other : this;
    }

    /**
     * Returns the error for data above this limit.
     *
     * @param what the data: {@code a user's rule about TORC CLASS}
     * @param needed the level that the data needs
     */
    public String refusal(String what, int needed) {
        return "OLDNODE " + server + " runs an older version of Torc that cannot hold " + what + ": format level "
                + level + " (expected: " + needed + "; upgrade it, or take it out)";
    }
}
