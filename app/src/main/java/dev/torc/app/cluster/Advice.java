package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport.ShardState;

/**
 * One paragraph about a cluster's health, for its operator.
 *
 * @param text may have several lines
 */
record Advice(Level level, Source source, String text) {
    enum Level {
        /** Nothing needs to be done now. */
        NOTE,
        WARNING,
        /** Requests fail. */
        CRITICAL;

        static Level of(ShardState state) {
            return switch (state) {
                case OK -> NOTE;
                case LOW_MEMORY, AT_RISK -> WARNING;
                case OUT_OF_MEMORY, READ_ONLY, FAILING_OVER, REVIEW -> CRITICAL;
            };
        }
    }

    /** Where the facts come from, which decides who may see them. */
    enum Source {
        MANAGERS,
        /** The settings of nodes, or the files of a machine. */
        CONFIGURATION,
        /** A node's eviction warning, which may name keys. */
        EVICTION
    }

    static Advice ofManagers(Level level, String text) {
        return new Advice(level, Source.MANAGERS, text);
    }
}
