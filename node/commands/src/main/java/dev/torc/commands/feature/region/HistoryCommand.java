package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.TagHistory;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * REGION HISTORY part: returns a part of the invalidations that this server remembers, for regions that have missed
 * some. The reply has four items:
 *
 * <ol>
 *   <li>the {@linkplain TagHistory#floor floor};
 *   <li>the number above which the history also has what other shards lack. A restart may have lost earlier ones;
 *   <li>the hashes of tags, each with its number behind it;
 *   <li>in part 0 this region's patterns, each with its time behind it.
 * </ol>
 */
final class HistoryCommand {
    private HistoryCommand() {}

    static void run(Call call) {
        if (!call.isInteger(2) || call.integer(2) < 0 || call.integer(2) >= TagHistory.PARTS) {
            throw new CommandException("ERR part (expected: 0 to " + (TagHistory.PARTS - 1) + ")");
        }
        LocalRegion regions = LocalRegion.of(call.server());
        boolean replicates = !regions.config().replicated().isEmpty();
        int part = (int) call.integer(2);
        TagHistory history = new TagHistory(call.keyspace());
        long[] tags = replicates ? history.part(part) : new long[0];
        long floor = replicates ? history.floor() : 0;
        Map<String, Long> patterns = part == 0 ? regions.matched.past().own() : Map.of();
        Reply reply = call.reply();
        reply.array(4);
        reply.integer(floor);
        reply.integer(
                Math.max(floor, TagHistory.numberAt(call.server().process().startedMs())));
        reply.array(tags.length);
        for (long hashOrNumber : tags) {
            reply.integer(hashOrNumber);
        }
        reply.array(2L * patterns.size());
        patterns.forEach((pattern, asOfMs) -> {
            reply.bulk(pattern.getBytes(StandardCharsets.ISO_8859_1));
            reply.integer(asOfMs);
        });
    }
}
