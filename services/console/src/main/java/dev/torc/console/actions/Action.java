package dev.torc.console.actions;

import dev.torc.console.http.Problem;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Something that an operator wants.
 *
 * @param of a shard or a node, as the kind needs; else empty
 * @param to the next primary for {@link Kind#FAILOVER}; empty for any
 */
public record Action(Kind kind, String of, String to) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:\\[\\]-]{0,300}");

    /** The actions, with what the command line calls them. */
    public enum Kind {
        /** As many slots for each shard. */
        REBALANCE("torc cluster rebalance"),
        /** As many operations for each shard. */
        REBALANCE_BY_LOAD("torc cluster rebalance --by load"),
        /** Slots stay where they are now. */
        STOP("torc cluster rebalance --stop"),
        /** Another node of a shard becomes primary. */
        FAILOVER("torc cluster failover"),
        /** A node leaves its shard. */
        DRAIN("torc cluster drain"),
        /** A drained node is used again. */
        USE("torc cluster drain --undo"),
        /** Spare nodes become a shard. */
        ADD_SHARD("torc cluster add-shard"),
        /** All keys are saved to a new folder. */
        BACKUP("torc backup --to DIR");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /** Reads {@code {"action": "failover", "of": "shard-1"}}. */
    static Action of(Map<String, @Nullable Object> request) throws Problem {
        String name = String.valueOf(request.get("action")).replace('-', '_').toUpperCase(Locale.ROOT);
        for (Kind kind : Kind.values()) {
            if (kind.name().equals(name)) {
                return new Action(kind, word(request, "of"), word(request, "to"));
            }
        }
        throw Problem.badRequest("action " + request.get("action")
                + " (expected: rebalance, rebalance-by-load, stop, failover, drain, use, add-shard or backup)");
    }

    private static String word(Map<String, @Nullable Object> request, String name) throws Problem {
        Object value = request.get(name);
        String text = value == null ? "" : value.toString();
        if (!NAME.matcher(text).matches()) {
            throw Problem.badRequest(name + " (expected: a shard's name or a node's address)");
        }
        return text;
    }

    /** Returns what does the same in a terminal. */
    public String command() {
        return kind.words + (of.isEmpty() ? "" : " " + of) + (to.isEmpty() ? "" : " --to " + to);
    }
}
