package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.hotkeys.WrittenKeys;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Term;
import dev.torc.proxy.merge.Merge;
import dev.torc.proxy.merge.Merges;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which nodes have acknowledged writes of one client, and lets WAIT and WAITAOF count their replicas.
 *
 * <p>WAIT goes to each of these nodes on a connection of its own, since it may block. There it counts the replicas that
 * have everything that the node had written by then. After a planned failover it goes to the successor, which has
 * inherited the {@link Term}. If the writes may be lost, WAIT returns an error. Without a proxy, the client would see a
 * lost connection.
 *
 * <p>The node checks WAIT for a client with a session of its own. Its writes are recorded here too, because the session
 * ends when the cluster gets a second shard.
 */
final class AcknowledgedWrites {
    static final String UNCERTAIN =
            "UNCERTAIN a node that had writes of this client was lost or demoted, and its replicas may not have them";

    private final ClientLoop loop;
    private final Client client;

    private final Set<Term> terms = new LinkedHashSet<>(4);
    private @Nullable Term latest;
    private boolean predatesSession;

    AcknowledgedWrites(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
    }

    /** Records that a node has answered a command that may write. */
    void acknowledged(NodeLink by) {
        acknowledged(by.term());
    }

    /** Notes that the client gets a new session, which knows nothing of its writes so far. */
    void sessionBegins() {
        predatesSession = !terms.isEmpty();
    }

    /** Whether the proxy must run WAIT, because some writes are older than the client's session. */
    boolean predatesSession() {
        return predatesSession;
    }

    /**
     * Records the last write of the client's session. A node reports a new one only if it has the session's earlier
     * writes.
     *
     * @param term null if the node has told the client that its writes are lost
     */
    void acknowledgedInSession(@Nullable Term term) {
        if (term != latest && !predatesSession) {
            clear();
        }
        if (term != null) {
            acknowledged(term);
        }
    }

    private void acknowledged(Term term) {
        if (term != latest && !terms.contains(term)) {
            compact();
            terms.add(term);
        }
        latest = term;
    }

    /** Replaces each term by its heir. One lost term stands for all. */
    private void compact() {
        List<Term> heirs = terms.stream().map(Term::latest).toList();
        clear();
        heirs.stream().filter(Term::isLost).findAny().ifPresent(terms::add);
        heirs.stream().filter(term -> !term.isLost()).forEach(terms::add);
    }

    /** Runs WAIT or WAITAOF. Returns false if the command must first wait for earlier replies. */
    boolean await(CommandSpec spec, CommandWords words) {
        if (client.mustWaitForAll()) {
            return false;
        }
        List<NodeAddress> primaries =
                loop.placement().shards().stream().map(Shard::primary).toList();
        if (primaries.isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        compact();
        if (terms.stream().anyMatch(Term::isLost)) {
            forget();
            if (client.isMuted()) {
                client.closeAfterReplies(Client.MUTED_FAILURE);
            }
            return client.refuse(UNCERTAIN);
        }
        List<Term> asked = terms.isEmpty()
                ? List.of(client.links().term(primaries.get((int) (client.id() % primaries.size()))))
                : List.copyOf(terms);
        Merge merge = Merges.of(spec, loop.memory().pool(), asked.size());
        Encoder encoder = new Encoder(loop.memory().pool());
        for (Term term : asked) {
            ClientRequest request = new ClientRequest(client.queue());
            request.term = term;
            request.alone = true;

            request.written = WrittenKeys.NONE;
            request.merge = merge;
            request.repliesBefore = 1;
            // Redis counts the replicas that have a connection's last command, so WAIT needs one before it
            encoder.command(1).word("PING").all(words);
            loop.dispatcher().send(client, request, encoder);
        }
        client.waitForAll();
        return true;
    }

    /** Called when the client is told that its writes may be lost. */
    void forget() {
        predatesSession = false;
        clear();
    }

    private void clear() {
        terms.clear();
        latest = null;
    }
}
