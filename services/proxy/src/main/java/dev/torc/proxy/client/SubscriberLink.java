package dev.torc.proxy.client;

import dev.torc.memory.Memory;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.resp.Resp;
import dev.torc.proxy.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * One client's connection for messages from one node, and what it has subscribed to there.
 *
 * <p>Each command is followed by a PING. Its reply shows which command an error belongs to, because a node also ends
 * subscriptions by itself.
 */
final class SubscriberLink {
    private static final String SIGN = "torc:answered";
    private static final byte[] SIGN_ALONE = new Answer(false).bulk(SIGN).bytes();
    private static final byte[] SIGN_AS_MESSAGE =
            new Answer(false).array(2).bulk("pong").bulk(SIGN).bytes();

    private final Subscriptions owner;
    private final NodeLink link;
    private final Set<Subscription> held = new HashSet<>();
    private final Set<Subscription> muted = new HashSet<>();
    private final Queue<Subscription> asked = new ArrayDeque<>();

    SubscriberLink(Subscriptions owner, NodeLink link) {
        this.owner = owner;
        this.link = link;
        link.expectOnlyMessages();
        link.listen(this::received);
        link.whenClosed(() -> owner.lost(this));
    }

    NodeAddress node() {
        return link.node();
    }

    /** Returns the subscriptions that the node has confirmed. */
    Set<Subscription> held() {
        return held;
    }

    /** Sets whether a subscription is here only to be counted, so that its messages are dropped. */
    void mute(Subscription subscription, boolean isMuted) {
        if (isMuted) {
            muted.add(subscription);
        } else {
            muted.remove(subscription);
        }
    }

    boolean isMuted(Subscription subscription) {
        return muted.contains(subscription);
    }

    boolean hasMuted() {
        return !muted.isEmpty();
    }

    /** Whether the node owes an answer. */
    boolean isBusy() {
        return !asked.isEmpty();
    }

    void change(Subscription subscription, boolean subscribes, Encoder encoder) {
        encoder.command(2).word(subscription.kind().command(subscribes)).word(subscription.name());
        encoder.command(2).word("PING").word(SIGN);
        asked.add(subscription);
        if (!encoder.isComplete() || !link.tell(encoder.address(), encoder.length())) {
            link.close();
        }
        encoder.clear();
    }

    private void received(long address, int length) {
        if (is(SIGN_ALONE, address, length) || is(SIGN_AS_MESSAGE, address, length)) {
            asked.poll();
            if (asked.isEmpty()) {
                owner.answered();
            }
        } else if (Memory.getByte(address) == '-') {
            Subscription refused = asked.peek();
            if (refused != null) {
                if (!held.contains(refused)) {
                    muted.remove(refused);
                }
                owner.refused(refused, address, length);
            }
        } else if (beginsWithStrings(address, 3)) {
            owner.message(this, address, length);
        } else if (beginsWithStrings(address, 2)) { // a confirmation ends with a number
            long type = Resp.firstElement(address);
            confirmed(Resp.text(type), Resp.text(Resp.next(type)));
        } else {
            link.close();
        }
    }

    /** Whether a complete reply is an array or a push whose first elements are bulk strings. */
    private static boolean beginsWithStrings(long address, int count) {
        int type = Memory.getByte(address);
        if (type != '*' && type != '>' || Resp.number(address) < count) {
            return false;
        }
        long at = Resp.firstElement(address);
        for (int i = 0; i < count; i++, at = Resp.next(at)) {
            if (Memory.getByte(at) != '$' || Resp.number(at) < 0) {
                return false;
            }
        }
        return true;
    }

    private void confirmed(String type, String name) {
        Subscription subscription = new Subscription(Subscription.Kind.of(type), name);
        if (!type.endsWith("unsubscribe")) {
            held.add(subscription);
            owner.confirm();
        } else if (held.remove(subscription)) {
            muted.remove(subscription);
            owner.ended(subscription);
        }
    }

    private static boolean is(byte[] expected, long address, int length) {
        return length == expected.length && Arrays.equals(expected, Memory.toArray(address, length));
    }

    void close() {
        link.close();
    }
}
