package dev.torc.proxy.topology;

import dev.torc.protocol.client.FormatQuestion;
import dev.torc.protocol.client.RespClient;
import java.io.IOException;

/** Keeps a proxy from starting in front of a Torc that is older than 1.2.0. */
public final class NodeVersions {
    private NodeVersions() {}

    /** Asks the first primary of a server or cluster. Pools and nodes that do not answer pass. */
    public static void requireSupported(Placement placement, NodeLogin login) throws FormatQuestion.TooOldException {
        if (!placement.hasUsers() || placement.shards().isEmpty()) {
            return;
        }
        NodeAddress node = placement.shards().getFirst().primary();
        try (RespClient client = login.connect(node)) {
            FormatQuestion.requireSupported(client, node.toString());
        } catch (FormatQuestion.TooOldException e) {
            throw e;
        } catch (IOException _) {
            // The topology's source reports a node that cannot be reached.
        }
    }
}
