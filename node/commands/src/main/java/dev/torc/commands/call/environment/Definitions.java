package dev.torc.commands.call.environment;

import java.util.Map;
import java.util.function.Consumer;

/**
 * The users, the libraries of functions, the shield's rules, the search indexes and the settings of a cluster. The
 * managers keep them under one version, and each node follows it. Any thread.
 */
public interface Definitions {
    /** The text of a definition that does not exist. */
    String NONE = "";

    /** What a definition defines. */
    enum Kind {
        USER,
        LIBRARY,
        /** A user that some node has in its own files. The cluster remembers the deletion of such users only. */
        CONFIGURED,
        /** A stored rule of the shield. The name is its pattern, and the text its options as a number. */
        RULE,
        /** A rule in a node's setting {@code shield}. The name is the node's id, a space and the pattern. */
        NODE_RULE,
        /** A search index. The text has the arguments of FT.CREATE: {@code IndexDefinition}. */
        INDEX,
        /** A cluster-wide setting. The text has its name, a revision and its value. */
        SETTING,
        /** The name is a node's id. The text has its capacity and its shard's memory limit, in bytes. */
        NODE_MEMORY
    }

    /** @param name in Latin-1, like the definition's text */
    record Subject(Kind kind, String name) {}

    /** Decides what a command changes. It runs on any thread, and again if another node was faster. */
    @FunctionalInterface
    interface Edit {
        /**
         * Called when this node has taken the newest definitions. It takes no others meanwhile.
         *
         * @param changes gets the new texts, or {@link #NONE}; ignored if the result is a failure
         */
        ChangeResult apply(Map<Subject, String> changes);
    }

    /**
     * Begins a change, and returns at once.
     *
     * @param answer gets the edit's reply when all running nodes have the change, or else a failure
     */
    void change(Edit edit, Consumer<ChangeResult> answer);

    /**
     * Makes a change on the calling thread, which holds no partition's lock. Returns what {@link #change} would answer,
     * but waits less for the other nodes.
     */
    ChangeResult changeAtOnce(Edit edit);

    /** Returns how many changes the definitions have had that this node's clients see. */
    default long changeCount() {
        return 0;
    }
}
