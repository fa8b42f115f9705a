package dev.torc.proxy.hotkeys;

import dev.torc.memory.Memory;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.NodeAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection to a node that reports changes of the keys that were read through it. It is opened on the first use. */
final class InvalidationLink {
    private static final Logger LOG = LoggerFactory.getLogger(InvalidationLink.class);

    /** Pause between two attempts to open the connection. */
    private static final long RETRY_NS = 1_000_000_000;

    private final LinkTable nodes;
    private final NodeAddress node;
    private final Consumer<@Nullable String> changed;
    private @Nullable NodeLink link;
    private boolean tried;
    private long triedNs;
    private boolean refused;

    /** @param changed gets the key of each change; null means that any key may have changed */
    InvalidationLink(LinkTable nodes, NodeAddress node, Consumer<@Nullable String> changed) {
        this.nodes = nodes;
        this.node = node;
        this.changed = changed;
    }

    /** Returns the open connection, or null if there is none at the moment. */
    @Nullable NodeLink get(long nowNs) {
        NodeLink open = link;
        if (open != null && open.isUsable()) {
            return open;
        }
        if (tried && nowNs - triedNs < RETRY_NS || nodes.isDoubtful(node)) {
            return null;
        }
        tried = true;
        triedNs = nowNs;
        // The connection begins in RESP2, so that a server without RESP3 is not taken for one that is down.
        open = nodes.open(node, LinkKind.of(false, false, 0));
        link = open;
        if (open == null) {
            return null;
        }
        open.listen(this::message);
        if (!setUp(open, "HELLO", "3") || !setUp(open, "CLIENT", "TRACKING", "ON")) {
            open.close();
            return null;
        }
        return open;
    }

    /** Sends a command that sets the connection up. If it fails, the connection is useless and closed. */
    private boolean setUp(NodeLink on, String... words) {
        Consumer<String> onReply = reply -> {
            if (reply.startsWith("-")) {
                if (!refused) {
                    LOG.warn(
                            "Not caching hot keys of {}, because it does not support tracking: {}",
                            node,
                            Resp.error(reply));
                }
                refused = true;
                on.close();
            }
        };
        return on.ask(List.of(words), onReply, _ -> {});
    }

    /** Handles a message: {@code invalidate} and an array of keys, or null. */
    private void message(long address, int length) {
        long end = address + length;
        long name = Resp.firstElement(address);
        long keys = name + Resp.lengthOf(name, end);
        if (Memory.getByte(keys) != '*') {
            changed.accept(null);
            return;
        }
        long at = Resp.firstElement(keys);
        for (long left = Resp.number(keys); left > 0; left--) {
            changed.accept(Resp.text(at));
            at = Resp.next(at);
        }
    }

    void close() {
        if (link != null) {
            link.close();
        }
    }
}
