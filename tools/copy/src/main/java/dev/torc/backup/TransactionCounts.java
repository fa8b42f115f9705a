package dev.torc.backup;

import dev.torc.backup.Sources.Source;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.InfoReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of cross-shard transactions that a cluster's primaries have prepared.
 *
 * @param total includes the open ones. Two totals can be compared only if they have the same primaries
 * @param primaries the process and epoch of each primary that knows such transactions
 */
record TransactionCounts(long open, long total, List<String> primaries) {
    static TransactionCounts of(NodeAccess access, List<Source> shards) throws IOException {
        long open = 0;
        long total = 0;
        List<String> primaries = new ArrayList<>();
        for (Source shard : shards.size() > 1 ? shards : List.<Source>of()) {
            try (NodeClient client = access.connect(shard.node())) {
                InfoReply counts = InfoReply.parse(
                        client.call("TORC", "ASK", "transactions").text());
                open += counts.number("open");
                total += counts.number("total");
                primaries.add(counts.text("primary"));
            } catch (RefusedException e) {
                // The question needs no permission, so only Redis and earlier releases keep refusing it.
                if (e.isForTheMoment() || e.isWrongLogin()) {
                    throw e;
                }
            }
        }
        return new TransactionCounts(open, total, primaries);
    }
}
