package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.feature.quota.FairShare;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.client.Subscription.Kind;
import dev.torc.proxy.link.PassingError;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of one client. The proxy keeps them and confirms them itself, so they can go from node to node
 * ({@link SubscriberNodes}) and the client hears nothing of it.
 *
 * <p>The work goes in rounds. A round tells the nodes what is missing or too much, and ends when all have answered.
 * What is still unsettled then gets another round, until the proxy's patience ends. The client's next command waits
 * until the last one is confirmed, so replies keep the order of their requests.
 *
 * <p>If a node with subscriptions is lost, the client's connection is closed, so that the client knows that it may have
 * missed messages.
 */
final class Subscriptions {
    private static final long PAUSE_NS = 20_000_000;

    private final ClientLoop loop;
    private final Client client;
    private final SubscriberNodes nodes;
    private final Monitor monitor;

    /** The subscriptions that the client has got confirmations for. */
    private final Set<Subscription> confirmed = new LinkedHashSet<>();

    /** Number of confirmed subscriptions of each kind. */
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

    private int hearingEvents;
    private long confirmedBytes;

    /** The heap of the confirmed subscriptions and of those in the latest command; null before the first. */
    private FairShare.@Nullable Claim claim;

    /** The names in the client's latest command that are not confirmed yet. */
    private final Queue<Subscription> changing = new ArrayDeque<>(0);

    private boolean subscribes;

    /** Whether that command is RESET, which gets no confirmations. */
    private boolean resets;

    /** Subscriptions that the nodes may not have as they must. */
    private final Set<Subscription> unsettled = new LinkedHashSet<>();

    private long unsettledSinceNs;
    private boolean pausing;

    Subscriptions(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
        this.nodes = new SubscriberNodes(client, this);
        this.monitor = new Monitor(client);
    }

    int count() {
        return confirmed.size();
    }

    int count(Kind kind) {
        return counts.getOrDefault(kind, 0);
    }

    boolean monitors() {
        return monitor.isOn();
    }

    boolean areThere() {
        return !confirmed.isEmpty() || monitor.isOn();
    }

    /** Whether a command is about messages, or is restricted because the client monitors or has subscribed in RESP2. */
    boolean takes(CommandSpec spec, Route route) {
        if (route == Route.SUBSCRIBE) {
            return true;
        }
        if (!isRestricted()) {
            return monitors() && (spec.isReadonly() || spec.isWrite());
        }
        return !spec.name().equals("quit") && !spec.fullName().equals("reset");
    }

    private boolean isRestricted() {
        return !confirmed.isEmpty() && !client.state().resp3;
    }

    /** Runs a command. Returns false if it must first wait for earlier replies. */
    boolean dispatch(CommandSpec spec, CommandWords words, Encoder encoder) {
        if (client.mustWaitForAll()) {
            return false;
        }
        if (spec.changesSubscriptions()) {
            change(Kind.of(spec.name()), !spec.name().endsWith("unsubscribe"), words);
        } else if (spec.name().equals("monitor")) {
            monitor.begin(encoder);
        } else if (!isRestricted()) {
            client.refuse(Errors.WATCHER_AND_KEYS);
        } else if (!spec.name().equals("ping")) {
            String error = Errors.notWhileSubscribed(spec.fullName());
            client.refuse(spec.name().equals("exec") ? Errors.execAborted(error.substring("ERR ".length())) : error);
        } else if (words.count() > 2) {
            client.refuse(Rejection.wrongArity(spec));
        } else {
            String text = words.count() == 2 ? words.text(1) : "";
            client.queue()
                    .answer(new Answer(false).array(2).bulk("pong").bulk(text).bytes());
        }
        return true;
    }

    private void change(Kind kind, boolean subscribing, CommandWords words) {
        subscribes = subscribing;
        long bytes = 0;
        for (int i = 1; i < words.count(); i++) {
            bytes += Subscription.heapBytes(words.length(i));
        }
        if (subscribes && !claim().take(bytes)) {
            client.refuse("OOM too many subscriptions (expected: a larger heap of the proxy)");
            return;
        }
        for (int i = 1; i < words.count(); i++) {
            changing.add(new Subscription(kind, words.text(i)));
        }
        if (changing.isEmpty()) {
            confirmed.stream().filter(each -> each.kind() == kind).forEach(changing::add);
        }
        if (changing.isEmpty()) {
            tell(kind, null);
            return;
        }
        client.waitForNode();
        loop.subscribers().add(this);
        doubt(List.copyOf(changing));
    }

    /**
     * Unsubscribes for RESET. Returns false until the nodes have confirmed that, because PUBLISH could otherwise count
     * the client after its reply.
     */
    boolean endForReset() {
        if (confirmed.isEmpty()) {
            return true;
        }
        resets = true;
        subscribes = false;
        changing.addAll(confirmed);
        client.waitForNode();
        doubt(List.copyOf(changing));
        return false;
    }

    private FairShare.Claim claim() {
        if (claim == null) {
            claim = loop.proxy().budgets().ofSubscriptions(client);
        }
        return claim;
    }

    /** Checks all subscriptions, because the placement has changed. */
    void moved() {
        doubt(List.copyOf(confirmed));
    }

    /** Called when a node has ended a subscription: at the proxy's request, or because its slot has moved. */
    void ended(Subscription subscription) {
        if (!unsettled.contains(subscription)) {
            doubt(List.of(subscription));
        }
    }

    private void doubt(List<Subscription> some) {
        unsettledSinceNs = loop.nowNs();
        unsettled.addAll(some);
        beginRound();
    }

    private void beginRound() {
        if (nodes.isBusy() || unsettled.isEmpty()) {
            return;
        }
        Encoder encoder = new Encoder(loop.memory().pool());
        Set<Subscription> changed = Set.copyOf(changing);
        List.copyOf(unsettled).forEach(each -> nodes.settle(each, isWanted(each, changed), encoder));
        answered();
    }

    private boolean isWanted(Subscription subscription, Set<Subscription> changed) {
        return changed.contains(subscription) ? subscribes : confirmed.contains(subscription);
    }

    /** Ends the round if no node owes an answer. */
    void answered() {
        if (nodes.isBusy()) {
            return;
        }
        confirm();
        Set<Subscription> changed = Set.copyOf(changing);
        unsettled.removeIf(each -> nodes.isSettled(each, isWanted(each, changed)));
        if (unsettled.isEmpty()) {
            nodes.closeUnused();
        } else if (loop.nowNs() - unsettledSinceNs >= loop.settings().patienceMs() * 1_000_000) {
            giveUp(
                    unsettled.iterator().next(),
                    "ERR not executed: no node takes the subscription, or the proxy's --memory is full");
        } else if (!pausing) {
            pausing = true;
            loop.suspectTopology();
            loop.later(PAUSE_NS, () -> {
                pausing = false;
                beginRound();
            });
        }
    }

    /** Confirms the names of the client's command in their order, as far as the nodes have. */
    void confirm() {
        while (!changing.isEmpty() && nodes.isSettled(changing.element(), subscribes)) {
            Subscription next = changing.remove();
            if (subscribes ? confirmed.add(next) : confirmed.remove(next)) {
                recount(next, subscribes ? 1 : -1);
            }
            if (!resets) {
                tell(next.kind(), next.name());
            }
            if (changing.isEmpty()) {
                claim().keep(confirmedBytes);
                client.nodeIsReady();
            }
        }
    }

    private void recount(Subscription subscription, int more) {
        counts.merge(subscription.kind(), more, Integer::sum);
        hearingEvents += subscription.hearsEvents() ? more : 0;
        confirmedBytes += more * Subscription.heapBytes(subscription.name().length());
    }

    private void tell(Kind kind, @Nullable String name) {
        Answer answer = new Answer(client.state().resp3).push(3).bulk(kind.confirmation(subscribes));
        int shardChannels = count(Kind.SHARD_CHANNEL);
        int count = kind == Kind.SHARD_CHANNEL ? shardChannels : confirmed.size() - shardChannels;
        client.message((name == null ? answer.nullValue() : answer.bulk(name))
                .integer(count)
                .bytes());
    }

    /** Takes a node's error. One that passes leaves the subscription to the next round. */
    void refused(Subscription subscription, long address, int length) {
        if (PassingError.of(address, length, true) == null && unsettled.contains(subscription)) {
            giveUp(subscription, Memory.toLatin1(address + 1, length - 3));
        }
    }

    private void giveUp(Subscription subscription, String error) {
        if (resets) { // which needs no permission to unsubscribe
            close();
            client.nodeIsReady();
        } else if (confirmed.contains(subscription)) {
            client.breakOff("a subscription could not follow the cluster: " + error);
        } else if (changing.contains(subscription)) {
            changing.clear();
            claim().keep(confirmedBytes);
            client.message(Answer.error(error));
            client.nodeIsReady();
            doubt(List.of()); // the command's other names end where they have begun
        }
    }

    /** Passes a message on, unless it comes before its confirmation, or the client gets it from another node. */
    void message(SubscriberLink from, long address, int length) {
        if (hearingEvents > 0 || from.hasMuted() || !unsettled.isEmpty()) {
            long type = Resp.firstElement(address);
            long name = Resp.next(type);
            Subscription by = new Subscription(Kind.of(Resp.text(type)), Resp.text(name));
            String channel = by.kind() == Kind.PATTERN ? Resp.text(Resp.next(name)) : by.name();
            if (!confirmed.contains(by) || from.isMuted(by) || by.hearsEvents() && !nodes.isSourceOf(channel, from)) {
                return;
            }
        }
        client.message(address, length);
    }

    void lost(SubscriberLink link) {
        if (!nodes.forget(link)) {
            return;
        }
        if (link.held().stream().anyMatch(confirmed::contains)) {
            client.breakOff("the node of its subscriptions was lost");
        } else {
            unsettled.addAll(link.held());
            answered();
        }
    }

    /** Ends all subscriptions. */
    void close() {
        confirmed.forEach(each -> recount(each, -1));
        if (claim != null) {
            claim.keep(0);
        }
        resets = false;
        confirmed.clear();
        changing.clear();
        unsettled.clear();
        nodes.close();
        monitor.close();
        loop.subscribers().remove(this);
    }
}
