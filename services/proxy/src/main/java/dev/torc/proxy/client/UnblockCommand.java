package dev.torc.proxy.client;

import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.link.LinkKind;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * One run of CLIENT UNBLOCK, on the loop of the client that waits. The proxy asks the node to end the wait. Closing the
 * connection instead could lose an element that is on its way.
 */
final class UnblockCommand {
    private static final long RETRY_NS = 10_000_000;

    private final Client target;
    private final ClientLoop loop;
    private final String reason;
    private final Consumer<byte[]> answer;
    private final long deadlineNs;

    /** The requests to end. WAIT has one for each node. */
    private final List<ClientRequest> waiting;

    private boolean unblocked;

    private UnblockCommand(Client target, String reason, Consumer<byte[]> answer) {
        this.target = target;
        this.loop = target.loop();
        this.reason = reason;
        this.answer = answer;
        this.deadlineNs = loop.nowNs() + loop.settings().patienceMs() * 1_000_000;
        this.waiting = target.queue().blocking();
    }

    static boolean run(Client by, CommandWords words) {
        if (words.count() > 4) {
            return by.refuse(Errors.wrongSubcommandArity(words.text(1), "CLIENT"));
        }
        if (words.count() == 4 && !words.is(3, "timeout") && !words.is(3, "error")) {
            return by.refuse(Errors.BAD_UNBLOCK_REASON);
        }
        Client target;
        try {
            target = by.loop().proxy().byId().get(Long.parseLong(words.text(2)));
        } catch (NumberFormatException e) {
            return by.refuse(Errors.NOT_AN_INTEGER);
        }
        if (target == null || !by.state().sees(target.state().tenant())) {
            return by.answer(new Answer(false).integer(0).bytes());
        }
        String reason = words.count() == 4 ? words.text(3) : "TIMEOUT";
        Consumer<byte[]> answer = by.queue().answerLater();
        target.loop().eventLoop().execute(() -> new UnblockCommand(target, reason, answer).step());
        return true;
    }

    private void step() {
        waiting.removeIf(request -> request.state == ClientRequest.State.DONE);
        if (waiting.isEmpty() || target.isEnding() || loop.nowNs() - deadlineNs > 0) {
            answer.accept(new Answer(false).integer(unblocked ? 1 : 0).bytes());
            return;
        }
        NodeLink own = waiting.getFirst().own;
        String id = own == null ? null : own.revealId();
        if (id != null && id.startsWith("-")) {
            answer.accept(Answer.error(id.substring(1)));
        } else if (own == null || id == null || !ask(own, id.substring(1))) {
            retry();
        }
    }

    /** Looks again soon: the request has not reached its node yet, or its reply is on the way. */
    private void retry() {
        loop.later(RETRY_NS, this::step);
    }

    private boolean ask(NodeLink own, String id) {
        NodeLink link = loop.links().shared(own.node(), LinkKind.of(false, false, 0));
        return link != null && link.ask(List.of("CLIENT", "UNBLOCK", id, reason), this::replied, _ -> retry());
    }

    private void replied(String reply) {
        if (!reply.startsWith(":")) {
            answer.accept(reply.getBytes(StandardCharsets.ISO_8859_1));
        } else if (reply.startsWith(":0")) {
            retry();
        } else {
            unblocked = true;
            waiting.removeFirst();
            step();
        }
    }
}
