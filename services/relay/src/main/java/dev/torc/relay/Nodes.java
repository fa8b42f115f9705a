package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;

/**
 * The own region's cluster, as the parts of a relay that decide see it. A simulator can stand in for it. For one
 * thread.
 *
 * <p>An error of a command is a reply like any other. An {@link IOException} says that a node was not reached, or could
 * not answer for the moment. Some commands may have run then.
 */
interface Nodes {
    /** Returns who has which slot. The answer may be a second old. */
    SlotMap slots() throws IOException;

    /** Runs each command at the primary of its slot, and follows slots that move. A command may run twice. */
    void call(List<ClusterClient.Request> requests, ClusterClient.Replies replies) throws IOException;

    /** Runs a command at one node, once. A {@code byte[]} stays as it is, and any other word becomes its text. */
    RespValue callAt(Node node, Object... words) throws IOException;

    /** Asks the primaries in turn, until one answers. */
    default <T> T askAny(Work.Step<Node, T> question) throws IOException {
        IOException failure = new IOException("the cluster has no primary");
        for (Node primary : slots().primaries()) {
            try {
                return question.run(primary);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }
}
