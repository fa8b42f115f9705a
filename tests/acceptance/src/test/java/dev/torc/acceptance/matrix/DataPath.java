package dev.torc.acceptance.matrix;

import static dev.torc.acceptance.matrix.Moment.ANY;
import static dev.torc.acceptance.matrix.Moment.END;
import static dev.torc.acceptance.matrix.Moment.ONE;

import dev.torc.acceptance.ssd.SsdValues;
import java.util.List;

/** A way that data takes out of a server's memory and into the same server or another one. */
record DataPath(String name, Moment moment, Steps steps) {
    /** The slowest paths come first, because several run at a time. */
    static final List<DataPath> ALL = List.of(
            new DataPath("regions", END, ToolPaths::regions),
            new DataPath("slot move", END, ClusterPaths::slotMove),
            new DataPath("cluster's failover", END, ClusterPaths::failover),
            new DataPath("cluster's backup", ONE, ClusterPaths::backup),
            new DataPath("follow", END, ToolPaths::follow),
            new DataPath("sync", END, ToolPaths::sync),
            new DataPath("warm", ANY, ToolPaths::warm),
            new DataPath("backup", ONE, ToolPaths::backup),
            new DataPath("replica", END, ServerPaths::replica),
            new DataPath("parallel copy", END, ServerPaths::parallelCopy),
            new DataPath("catch-up", END, ServerPaths::catchUp),
            new DataPath("parallel rewrite", END, ServerPaths::parallelRewrite),
            new DataPath("promotion", END, ServerPaths::promotion),
            new DataPath("diverged writes", END, ServerPaths::divergedWrites),
            new DataPath("save", ONE, ServerPaths::save),
            new DataPath("journal", END, ServerPaths::journal),
            new DataPath("rewrite", END, ServerPaths::rewrite),
            new DataPath("reload", END, ServerPaths::reload),
            new DataPath("DUMP", ANY, KeyPaths::dump),
            new DataPath("ENTRY", ANY, KeyPaths::entry),
            new DataPath("COPY", END, KeyPaths::copy),
            new DataPath("RENAME", END, KeyPaths::rename),
            new DataPath("local reads", END, ClusterPaths::localReads));

    /** Fills a source, and takes its data along the path while clients write. */
    interface Steps {
        Arrival play(Play play) throws Exception;
    }

    /** Where clients write and read after a path. If the two differ, the reader is a replica of the writer. */
    record Arrival(Server writer, Server reader) {
        static Arrival at(Server server) {
            return new Arrival(server, server);
        }

        private boolean hasLocalReads() {
            return !reader.info("replication", "read_lease_held").isEmpty();
        }

        /** Returns the server whose indexes answer searches. In a cluster, that is never a replica. */
        Server searcher() {
            return hasLocalReads() ? writer : reader;
        }

        /** Waits until the reader has all that the writer has now, unless local reads promise that. */
        void awaitReader() {
            if (!reader.equals(writer) && !hasLocalReads()) {
                reader.await("replication", "master_link_status", "up");
                long offset = Long.parseLong(writer.info("replication", "master_repl_offset"));
                SsdValues.await(
                        "the replica", () -> Long.parseLong(reader.info("replication", "slave_repl_offset")) >= offset);
            }
        }
    }
}
