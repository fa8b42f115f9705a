package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Has the own cluster follow another region's INVALIDATE MATCH, slot by slot. */
final class PatternReplay {
    private PatternReplay() {}

    /**
     * Returns when the matching keys of the event's slots are gone. Doing it again does no harm.
     *
     * @return false if a node is of a release that cannot do it. It only hears of the keys that the other region had
     * @throws IOException if some keys may be left
     */
    static boolean apply(Nodes nodes, String origin, Event.Match match) throws IOException {
        List<ClusterClient.Request> slices = new ArrayList<>();
        match.slots().forEachRange((first, last) -> {
            for (int slot = first; slot <= last; slot++) {
                slices.add(slice(origin, match, slot, 0));
            }
        });
        boolean[] isKnown = {true};
        while (!slices.isEmpty()) {
            List<ClusterClient.Request> asked = List.copyOf(slices);
            slices.clear();
            nodes.call(asked, (index, reply) -> {
                if (reply.isError() && ShardLayout.isOfOlderNode(reply.text())) {
                    isKnown[0] = false;
                } else if (reply.isError()) {
                    throw new IOException(reply.text());
                } else if (reply.integer() != 0) {
                    slices.add(slice(origin, match, asked.get(index).slot(), reply.integer()));
                }
            });
        }
        return isKnown[0];
    }

    private static ClusterClient.Request slice(String origin, Event.Match match, int slot, long cursor) {
        return new ClusterClient.Request(
                slot, NodeClient.words("REGION", "MATCH", match.pattern(), match.asOfMs(), slot, cursor, origin));
    }
}
