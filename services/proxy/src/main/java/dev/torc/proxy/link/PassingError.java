package dev.torc.proxy.link;

import dev.torc.memory.Memory;
import dev.torc.protocol.client.Redirect;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.proxy.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * An error by which a node says that it has not run a command, for a reason that will go away.
 *
 * @param text the whole error, without the leading minus sign
 * @param elsewhere the node to send the command to; null if the same node may accept it later
 * @param asking whether that node needs ASKING before the command
 */
public record PassingError(String text, @Nullable NodeAddress elsewhere, boolean asking) {
    /** Longest text of such an error. Longer ones are never passing errors. */
    private static final int LENGTH_MAX = 512;

    /**
     * Reads an error reply.
     *
     * @param cluster whether the node belongs to a cluster, where a primary may become a replica
     * @return null if the error does not go away, so that the client must get it
     */
    public static @Nullable PassingError of(long address, int length, boolean cluster) {
        ErrorKind kind = ErrorKind.ofReply(address, length);
        if (!kind.isHiddenByProxy() || kind == ErrorKind.NOT_PRIMARY && !cluster || length > LENGTH_MAX) {
            return null;
        }
        String text = Memory.toLatin1(address + 1, length - 3);
        // A node may not know the host that it redirects to. The topology does.
        return kind == ErrorKind.REDIRECT
                        && Redirect.parse(text) instanceof Redirect to
                        && !to.host().isEmpty()
                ? new PassingError(text, NodeAddress.of(to.host(), to.port()), to.isAsk())
                : new PassingError(text, null, false);
    }

    /** Returns the error for a client, if the reason has not gone in time. The client knows only one server. */
    public String forClient() {
        return switch (ErrorKind.of(text)) {
            case REDIRECT -> "ERR not executed: its key is moving to another node";
            case INTERRUPTED -> "ERR not executed:" + text.substring(Math.max(0, text.indexOf(' ')));
            default -> text;
        };
    }
}
