package dev.torc.sync;

import dev.torc.copy.scan.Filter;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.RateLimit;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * What to copy, and how. The copies of all primaries share it.
 *
 * @param mayEmpty whether all of the target's keys come from the source
 * @param mayReadReplica whether a replica may be read instead of its primary
 * @param rate limit for the bytes of values
 * @param spool folder for data that the source sends faster than the target takes it
 * @param spoolMax maximum number of bytes in that folder
 * @param messages gets what the user should know
 */
record Job(
        Cluster from,
        Cluster to,
        Filter filter,
        boolean mayEmpty,
        boolean mayReadReplica,
        RateLimit rate,
        Path spool,
        long spoolMax,
        Consumer<String> messages) {}
