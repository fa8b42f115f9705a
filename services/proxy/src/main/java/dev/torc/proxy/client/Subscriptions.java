package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of one client, on connections of its own. Channels and patterns use any node, since nodes pass
 * messages on. Shard channels use their slot's node. MONITOR shows the commands of all shards.
 *
 * <p>Each command is followed by a PING. Its reply shows that the node has answered the command. The client's next
 * command waits for it, so replies keep the order of their requests.
 *
 * <p>If such a node is lost, the client's connection is closed, so that the client knows that it may have missed
 * messages.
 */
final class Subscriptions {
    private static final String END = "unsubscribe";
    private static final String SIGN = "torc:answered";
    private static final byte[] SIGN_ALONE = new Answer(false).bulk(SIGN).bytes();
    private static final byte[] SIGN_AS_MESSAGE =
            new Answer(false).array(2).bulk("pong").bulk(SIGN).bytes();

    private final ClientLoop loop;
    private final Client client;
    private final Map<NodeAddress, NodeLink> links = new LinkedHashMap<>();
    private boolean monitoring;
    private boolean confirmed;

    /** Nodes that have confirmed a subscription. */
    private final Set<NodeAddress> subscribed = new HashSet<>();

    /** Whether the latest command has ended the last subscription on its connection. */
    private boolean ended;

    Subscriptions(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
    }

    boolean areThere() {
        return !links.isEmpty();
    }

    /**
     * Whether a command belongs on the subscription connections: it is about messages, or the client is subscribed in
     * RESP2, where one connection takes all commands.
     */
    boolean takes(CommandSpec spec, Route route) {
        if (route == Route.SUBSCRIBE) {
            return true;
        }
        boolean ends = spec.name().equals("quit") || spec.name().equals("reset");
        return !links.isEmpty() && !client.state().resp3 && !ends;
    }

    private static boolean isAboutSubscriptions(CommandSpec spec) {
        return spec.changesSubscriptions()
                || spec.name().equals("ping")
                || spec.name().equals("monitor");
    }

    /** Sends a command. Returns false if it must first wait for earlier replies. */
    boolean dispatch(CommandSpec spec, CommandWords words, Encoder encoder) {
        if (!client.queue().isEmpty()) {
            client.waitForAll();
            return false;
        }
        if (!isAboutSubscriptions(spec)) {
            client.queue().answer(Answer.error(Errors.notWhileSubscribed(spec.fullName())));
            return true;
        }
        List<Shard> shards = shards(spec, words);
        if (shards.isEmpty()) {
            client.queue()
                    .answer(Answer.error(
                            "CLUSTERDOWN no node for '" + spec.name() + "' (expected: a cluster that is up)"));
            return true;
        }
        boolean monitors = spec.name().equals("monitor");
        if (monitors && !loop.settings().tenants().all().stream().allMatch(client.state()::sees)) {
            client.queue()
                    .answer(Answer.error(
                            "ERR MONITOR would show the commands of other tenants (expected: sent to a node itself)"));
            return true;
        }
        monitoring |= monitors;
        ended = false;
        for (Shard shard : shards) {
            NodeLink link = link(shard.primary());
            encoder.all(words);
            if (!monitors) {
                encoder.command(2).word("PING").word(SIGN);
                client.waitForNode();
            }
            if (link == null || !link.tell(encoder.address(), encoder.length())) {
                client.breakOff("the node of its subscriptions cannot be reached");
            }
            encoder.clear();
        }
        return true;
    }

    private List<Shard> shards(CommandSpec spec, CommandWords words) {
        List<Shard> all = loop.placement().shards();
        if (spec.name().equals("monitor")) {
            return all;
        }
        boolean ofSlot = spec.name().equals("ssubscribe") || spec.name().equals("sunsubscribe") && words.count() > 1;
        if (ofSlot) {
            Shard shard = loop.placement().shard(loop.placement().group(words.address(1), words.length(1)));
            return shard == null ? List.of() : List.of(shard);
        }
        List<Shard> connected = loop.placement().connected();
        return connected.isEmpty() ? connected : List.of(connected.get((int) (client.id() % connected.size())));
    }

    private @Nullable NodeLink link(NodeAddress node) {
        NodeLink link = links.get(node);
        if (link == null) {
            link = client.links().open(node, client.linkKind());
            if (link != null) {
                link.expectOnlyMessages();
                link.listen((address, length) -> message(node, address, length));
                link.whenClosed(() -> lost(node));
                links.put(node, link);
            }
        }
        return link;
    }

    private void message(NodeAddress node, long address, int length) {
        if (monitoring && confirmed && length == Answer.OK.length && Memory.getByte(address + 1) == 'O') {
            return; // other nodes only repeat the first one's confirmation
        }
        if (is(SIGN_ALONE, address, length) || is(SIGN_AS_MESSAGE, address, length)) {
            NodeLink link = ended && !client.state().resp3 ? links.remove(node) : null;
            if (link != null) {
                subscribed.remove(node);
                link.close();
            }
            client.nodeIsReady();
            return;
        }
        confirmed |= monitoring;
        client.message(address, length);
        if (Memory.getByte(address) != '-') {
            subscribed.add(node);
        }
        ended |= endsLast(address, length) || !subscribed.contains(node);
    }

    private static boolean is(byte[] expected, long address, int length) {
        return length == expected.length && Arrays.equals(expected, Memory.toArray(address, length));
    }

    /** Whether a message says that no subscription is left: {@code unsubscribe}, a channel or null, and 0. */
    private static boolean endsLast(long address, int length) {
        if (length < 20 || Memory.getByte(address + length - 4) != ':' || Memory.getByte(address + length - 3) != '0') {
            return false;
        }
        String begin = Memory.toLatin1(address, Math.min(length, 24));
        return begin.contains(END);
    }

    private void lost(NodeAddress node) {
        if (links.remove(node) != null) {
            client.breakOff("the node of its subscriptions was lost");
        }
    }

    /** Ends all subscriptions. */
    void close() {
        List<NodeLink> open = new ArrayList<>(links.values());
        links.clear();
        subscribed.clear();
        monitoring = false;
        confirmed = false;
        open.forEach(NodeLink::close);
    }
}
