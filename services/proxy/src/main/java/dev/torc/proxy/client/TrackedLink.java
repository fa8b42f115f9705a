package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.topology.NodeAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection to a node that reports changes of the keys that were read through it. It is opened on the first use. */
final class TrackedLink {
    private static final Logger LOG = LoggerFactory.getLogger(TrackedLink.class);

    /** Pause between two attempts to open the connection. */
    private static final long RETRY_NS = 1_000_000_000;

    private final ClientLoop loop;
    private final NodeAddress node;
    private final Consumer<@Nullable String> changed;
    private @Nullable NodeLink link;
    private boolean tried;
    private long triedNs;
    private boolean refused;

    /** @param changed gets the key of each change; null means that any key may have changed */
    TrackedLink(ClientLoop loop, NodeAddress node, Consumer<@Nullable String> changed) {
        this.loop = loop;
        this.node = node;
        this.changed = changed;
    }

    /** Returns the open connection, or null if there is none at the moment. */
    @Nullable NodeLink get(long nowNs) {
        NodeLink open = link;
        if (open != null && open.isUsable()) {
            return open;
        }
        if (tried && nowNs - triedNs < RETRY_NS || loop.links().isDoubtful(node)) {
            return null;
        }
        tried = true;
        triedNs = nowNs;
        // The connection begins in RESP2, so that a server without RESP3 is not taken for one that is down.
        open = loop.links().open(node, LinkKind.of(false, false, 0));
        link = open;
        if (open == null) {
            return null;
        }
        open.listen(this::message);
        Encoder encoder = new Encoder(loop.memory().pool());
        boolean sent = encoder.command(2).word("HELLO").word("3").sendTo(open, new Setup(open), 0);
        sent &= encoder.command(3).word("CLIENT").word("TRACKING").word("ON").sendTo(open, new Setup(open), 0);
        if (!sent) {
            open.close();
            return null;
        }
        return open;
    }

    /** A command that sets the connection up. If it fails, the connection is useless and closed. */
    private final class Setup extends Request {
        private final NodeLink on;

        Setup(NodeLink on) {
            this.on = on;
        }

        @Override
        protected void replied(long address, int replyLength) {
            release();
            if (Memory.getByte(address) == '-') {
                if (!refused) {
                    LOG.warn(
                            "Hot keys of {} are not kept, as it does not track keys: {}",
                            node,
                            Memory.toLatin1(address + 1, replyLength - 3));
                }
                refused = true;
                on.close();
            }
        }
    }

    /** Handles a message: {@code invalidate} and an array of keys, or null. */
    private void message(long address, int length) {
        long end = address + length;
        long name = Replies.firstElement(address);
        long keys = name + Replies.lengthOf(name, end);
        if (Memory.getByte(keys) != '*') {
            changed.accept(null);
            return;
        }
        long at = Replies.firstElement(keys);
        for (long left = Replies.number(keys); left > 0; left--) {
            changed.accept(Replies.text(at));
            at = Replies.next(at);
        }
    }

    void close() {
        if (link != null) {
            link.close();
        }
    }
}
