package dev.torc.commands.feature.formats;

import dev.torc.store.FormatLevel;
import dev.torc.store.types.StreamType;
import org.jspecify.annotations.Nullable;

/**
 * The highest {@link FormatLevel} that data may have, because an older server has to hold it too.
 *
 * @param server that server, for errors: {@code replica 10.0.0.2:6379}
 */
public record FormatLimit(int level, String server) {
    /** No older server is known. */
    public static final FormatLimit NONE = new FormatLimit(FormatLevel.CURRENT, "this server");

    public FormatLimit lower(FormatLimit other) {
        return other.level < level ? other : this;
    }

    /** Returns the error for a stream with producers or a claim queue, or null if this limit allows one. */
    public @Nullable String refusalOfStreamExtras() {
        return level < FormatLevel.STREAM_EXTRAS ? refusal(StreamType.WITH_EXTRAS, FormatLevel.STREAM_EXTRAS) : null;
    }

    /**
     * Returns the error for data above this limit.
     *
     * @param what the data: {@code a stream}
     * @param needed the level that the data needs at least
     */
    public String refusal(String what, int needed) {
        return "OLDNODE " + server + " runs an older version of Torc that cannot hold " + what + ": format level "
                + level + " (expected: " + Math.max(needed, level + 1) + "; upgrade it, or take it out)";
    }
}
