package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import picocli.CommandLine.Option;

/** Says what changes for applications before a cluster grows beyond one shard. A picocli mixin. */
final class SecondShard {
    private static final String NOTICE = """
            With more than one shard, keys can be used together only if they share a hash tag, as in {user:1}:cart.
              - Other transactions, scripts and multi-key commands, such as RENAME or BRPOP, get CROSSSLOT.
              - Through the proxy, MGET, MSET, DEL and EXISTS keep working, but are no longer atomic.
              - Clients share the proxy's connections, without SELECT inside MULTI or tracking with REDIRECT.
              - Send administrative commands, such as CONFIG SET, ACL and BGSAVE, to a node's own port.
              - Move job queues such as Sidekiq, Celery and BullMQ to a pinned database first: 16 to 19 with 'torc up'.
            """;

    @Option(names = "--yes", description = "do not ask before splitting the only shard of 'torc up'")
    private boolean isConfirmed;

    /** Set for clusters of {@code torc up}, whose applications may rely on having one shard. */
    @Option(names = "--ask", hidden = true)
    private boolean asks;

    /** Prints to standard error, which leaves JSON output intact. */
    void announce(ClusterReport report, Terminal terminal, boolean isDryRun) throws IOException {
        if (report.topology().shards().size() != 1) {
            return;
        }
        terminal.fail(NOTICE.stripTrailing());
        if (asks && !isConfirmed && !isDryRun) {
            Terminal.confirm();
        }
    }
}
