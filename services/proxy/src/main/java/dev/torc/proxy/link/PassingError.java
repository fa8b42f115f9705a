package dev.torc.proxy.link;

import dev.torc.memory.Memory;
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
        int second = Memory.getByte(address + 1);
        if (length > LENGTH_MAX || length < 8 || "MACTLRUE".indexOf(second) < 0) {
            return null;
        }
        String text = Memory.toLatin1(address + 1, length - 3);
        String[] words = text.split(" ", 4);
        return switch (words[0]) {
            case "MOVED", "ASK" -> words.length < 3 ? null : redirect(text, words[2], words[0].equals("ASK"));
            case "CLUSTERDOWN", "TRYAGAIN", "LOADING", "MASTERDOWN" -> new PassingError(text, null, false);
            case "READONLY" -> cluster ? new PassingError(text, null, false) : null;
            case "ERR" ->
                cluster && text.startsWith("ERR WAIT") && text.contains("with replica instances")
                        ? new PassingError(text, null, false)
                        : null;
            case "UNBLOCKED" -> text.contains("state changed") ? new PassingError(text, null, false) : null;
            default -> null;
        };
    }

    /** Returns the error for a client, if the reason has not gone in time. The client knows only one server. */
    public String forClient() {
        return switch (text.split(" ", 2)[0]) {
            case "MOVED", "ASK" -> "ERR not executed: its key is moving to another node";
            case "TRYAGAIN", "UNBLOCKED" -> "ERR not executed:" + text.substring(Math.max(0, text.indexOf(' ')));
            default -> text;
        };
    }

    private static @Nullable PassingError redirect(String text, String to, boolean asking) {
        try {
            return new PassingError(text, NodeAddress.parse(to), asking);
        } catch (IllegalArgumentException e) {
            return new PassingError(text, null, false); // the node does not know its own host; the topology does
        }
    }
}
