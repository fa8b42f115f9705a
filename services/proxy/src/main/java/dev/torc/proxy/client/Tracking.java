package dev.torc.proxy.client;

import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * CLIENT TRACKING of one client. A node remembers which keys a connection has read, so the client gets connections of
 * its own: one to each node that it uses, or with BCAST to all nodes at once.
 *
 * <p><b>No change is missed.</b> A message waits behind the requests that are unanswered when it arrives. So it never
 * overtakes the reply with the value that it is about. When a connection is lost, or keys move to other nodes, the
 * client is told that all keys may have changed.
 *
 * <p><b>No message is held back for long.</b> While messages wait behind a slow request, the client is told once a
 * second that all keys may have changed. That is true at any time, so it may overtake replies.
 */
final class Tracking {
    private static final byte[] ALL_CHANGED = ">2\r\n$10\r\ninvalidate\r\n_\r\n".getBytes(StandardCharsets.US_ASCII);

    /** How long a request may hold messages back. */
    private static final long HELD_NS = 1_000_000_000;

    private final ClientLoop loop;
    private final Client client;
    private final Map<NodeAddress, NodeLink> links = new HashMap<>();

    /**
     * Commands that turned tracking on, sent on each new connection. CLIENT TRACKING ON adds prefixes to earlier ones.
     */
    private final List<List<String>> commands = new ArrayList<>();

    private final Set<String> prefixes = new TreeSet<>();

    /** The other options of the latest such command. */
    private List<String> options = List.of();

    /** CLIENT CACHING in the form that precedes the next command, or null if the client did not send it. */
    private byte @Nullable [] caching;

    private int unanswered;
    private @Nullable String refusal;

    Tracking(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
    }

    boolean isOn() {
        return !commands.isEmpty();
    }

    boolean broadcasts() {
        return options.contains("bcast");
    }

    // ---- on and off

    /** Runs CLIENT TRACKING. Returns false if the command must first wait for earlier replies. */
    boolean turn(CommandWords words) {
        if (client.mustWaitForAll()) {
            return false; // pending requests are on other connections
        }
        if (words.is(2, "off") && words.count() == 3) {
            close();
            return client.answer(Answer.OK);
        }
        if (IntStream.range(3, words.count()).anyMatch(i -> words.is(i, "redirect"))) {
            return client.refuse(
                    "ERR REDIRECT is not served by the proxy (expected: HELLO 3, and messages on this connection)");
        }
        if (!client.state().resp3) {
            return client.refuse("ERR CLIENT TRACKING through the proxy needs RESP3; send HELLO 3 first");
        }
        if (loop.placement().shards().isEmpty()) {
            return client.refuse(Errors.CLUSTER_DOWN);
        }
        turnOn(words);
        return true;
    }

    /** Turns tracking on. The nodes check the options: one node's refusal is the reply. */
    private void turnOn(CommandWords words) {
        List<String> command =
                IntStream.range(0, words.count()).mapToObj(words::text).toList();
        List<String> more = new ArrayList<>();
        List<String> morePrefixes = new ArrayList<>();
        for (int i = 3; i < words.count(); i++) {
            if (words.is(i, "prefix") && i + 1 < words.count()) {
                morePrefixes.add(words.text(++i));
            } else {
                more.add(words.text(i).toLowerCase(Locale.ROOT));
            }
        }
        List<NodeAddress> nodes =
                more.contains("bcast") ? primaries() : primaries().subList(0, 1);
        refusal = null;
        unanswered = nodes.size();
        Consumer<@Nullable String> answered = error -> {
            refusal = error == null ? refusal : error;
            if (--unanswered == 0) {
                turnedOn(command, more, morePrefixes);
            }
        };
        client.waitForNode();
        for (NodeAddress node : nodes) {
            NodeLink link = link(node);
            if (link == null
                    || !link.ask(
                            command,
                            reply -> answered.accept(Resp.error(reply)),
                            why -> answered.accept("ERR " + why))) {
                answered.accept("ERR " + client.links().problem(node));
            }
        }
    }

    private void turnedOn(List<String> command, List<String> more, List<String> morePrefixes) {
        if (client.isEnding()) {
            return;
        }
        boolean wasOn = isOn();
        if (refusal == null) {
            commands.remove(command);
            commands.add(command);
            options = more;
            prefixes.addAll(broadcasts() && morePrefixes.isEmpty() ? List.of("") : morePrefixes);
            loop.tracking().add(this);
        } else if (!wasOn) {
            close();
        }
        client.queue().answer(refusal == null ? Answer.OK : Answer.error(refusal));
        if (refusal == null && wasOn && !broadcasts()) {
            restart(); // only one connection has the new options
        }
        client.nodeIsReady();
    }

    private List<NodeAddress> primaries() {
        return loop.placement().shards().stream().map(Shard::primary).distinct().toList();
    }

    // ---- what the client says of it

    /** Returns CLIENT CACHING in the form that precedes the next command. */
    byte[] caching(CommandWords words) {
        boolean yes = words.is(2, "yes");
        if (!isOn()) {
            return Answer.error(
                    "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode"
                            + " enabled");
        }
        if (!yes && !words.is(2, "no")) {
            return Answer.error(Errors.SYNTAX);
        }
        if (!options.contains(yes ? "optin" : "optout")) {
            return Answer.error("ERR CLIENT CACHING " + (yes ? "YES" : "NO")
                    + " is only valid when tracking is enabled in " + (yes ? "OPTIN" : "OPTOUT") + " mode.");
        }
        caching = new Answer(true)
                .array(3)
                .bulk("CLIENT")
                .bulk("CACHING")
                .bulk(yes ? "YES" : "NO")
                .bytes();
        return Answer.OK;
    }

    /** Returns the bytes to send before the current command, or null. */
    byte @Nullable [] caching() {
        return caching;
    }

    /** Ends CLIENT CACHING after the command that it was for. In a transaction it holds until the end. */
    void taken() {
        if (caching != null && !client.transaction().isOpen()) {
            caching = null;
        }
    }

    /** Returns the reply to CLIENT TRACKINGINFO. */
    byte[] info() {
        List<String> flags = new ArrayList<>(List.of(isOn() ? "on" : "off"));
        Stream.of("bcast", "optin", "optout").filter(options::contains).forEach(flags::add);
        if (caching != null) {
            flags.add(options.contains("optin") ? "caching-yes" : "caching-no");
        }
        if (options.contains("noloop")) {
            flags.add("noloop");
        }
        Answer answer = new Answer(client.state().resp3).map(3).bulk("flags").set(flags.size());
        flags.forEach(answer::bulk);
        answer.bulk("redirect").integer(isOn() ? 0 : -1).bulk("prefixes").array(prefixes.size());
        prefixes.forEach(answer::bulk);
        return answer.bytes();
    }

    // ---- connections

    /** Returns the client's connection to a node, or null if it cannot be opened now. */
    @Nullable NodeLink link(NodeAddress node) {
        NodeLink known = links.get(node);
        if (known != null && known.isUsable()) {
            return known;
        }
        ProxyReads reads = client.state().noTouch ? ProxyReads.EXACT : ProxyReads.WATCHED;
        NodeLink link = client.links().open(node, LinkKind.reading(client.linkKind(), reads));
        if (link == null) {
            return null;
        }
        links.put(node, link);
        link.expectAnswers();
        link.listen((address, length) -> push(Memory.toArray(address, length)));
        link.whenClosed(() -> lost(node, link));
        for (List<String> command : commands) {
            if (!link.ask(command, reply -> setUp(link, reply), _ -> {})) {
                link.close();
                return null;
            }
        }
        return link;
    }

    /** Takes the reply to CLIENT TRACKING on a new connection, which is of no use if the node refuses. */
    private void setUp(NodeLink link, String reply) {
        if (reply.startsWith("-")) {
            link.close();
        } else if (broadcasts()) {
            allChanged(); // changes before this moment were not reported
        }
    }

    private void push(byte[] message) {
        if (!client.isEnding()) {
            client.queue().push(message);
            client.wake();
        }
    }

    void allChanged() {
        push(ALL_CHANGED);
    }

    private void lost(NodeAddress node, NodeLink link) {
        if (links.remove(node, link) && isOn()) {
            allChanged();
        }
    }

    /** Handles a new placement of the keys. Pending requests stay on their connections. */
    void moved() {
        allChanged();
        check();
    }

    /** Opens new connections after SELECT. No request of the client may be unanswered. */
    void restart() {
        if (isOn()) {
            closeLinks();
            allChanged();
            check();
        }
    }

    /** Detects silent nodes, and messages that are held back. Called once a second. */
    void check() {
        if (client.queue().holdsMessagesBack(HELD_NS) && !client.isEnding()) {
            client.message(ALL_CHANGED);
        }
        if (broadcasts()) {
            primaries().forEach(this::link);
        }
        List.copyOf(links.values()).forEach(NodeLink::ping);
    }

    private void closeLinks() {
        List<NodeLink> open = List.copyOf(links.values());
        links.clear();
        open.forEach(NodeLink::close);
    }

    /** Turns tracking off. */
    void close() {
        loop.tracking().remove(this);
        commands.clear();
        options = List.of();
        prefixes.clear();
        caching = null;
        closeLinks();
    }
}
