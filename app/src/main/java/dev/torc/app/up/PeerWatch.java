package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Greets the peers, and reports each problem with one of them when it appears and when it is gone. */
final class PeerWatch {
    /** Machines that start together need no advice about lost ones. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** The longest pause between greetings. It bounds how long a silent peer goes unnoticed here. */
    private static final long REST_NS = TimeUnit.SECONDS.toNanos(10);

    private final Greeter port;
    private final Membership membership;
    private final Notices notices;
    private final LongSupplier nowNs;
    private volatile List<Answer> lastAnswers = List.of();
    private long quorumAtNs;
    private long greetedAtNs;

    PeerWatch(Greeter port, Membership membership, Notices notices, LongSupplier nowNs) {
        this.port = port;
        this.membership = membership;
        this.notices = notices;
        this.nowNs = nowNs;
        quorumAtNs = nowNs.getAsLong();
    }

    /**
     * Returns the last roll call while all is well and nothing has changed. A machine with news greets its peers, which
     * then call back. Unlisted machines never rest, because nobody calls them.
     */
    RollCall greetIfDue(RollCall last) {
        Greeting own = membership.greeting();
        if (notices.problemCount() > 0
                || !own.repeats(last.own())
                || !last.includes(own)
                || port.callers().hasNewsSince(last)
                || nowNs.getAsLong() - greetedAtNs >= REST_NS) {
            return greetAll();
        }
        quorumAtNs = nowNs.getAsLong();
        informFormerPeers(last);
        return last;
    }

    RollCall greetAll() {
        greetedAtNs = nowNs.getAsLong();
        List<Answer> answers = port.callAll(membership.peers().current(), membership.greeting());
        RollCall roll = membership.hearAll(
                answers, port.callers().unlisted(membership.greeting().process(), answers));
        informFormerPeers(roll);
        for (int seat = 0; seat < roll.answers().size(); seat++) {
            Answer answer = roll.answers().get(seat);
            String objection = roll.objection(answer);
            if (!objection.isEmpty()) {
                notices.problem(
                        "peer " + seat,
                        "Waiting for " + answer.peer() + ": " + objection + (objection.endsWith("?") ? "" : "."));
            } else if (notices.problem("peer " + seat, null)) {
                notices.log("Reached " + answer.peer() + ".");
            }
        }
        lastAnswers = roll.own().generation().soleManager() == null
                ? roll.answers().stream().filter(answer -> !roll.isOwn(answer)).toList()
                : List.of();
        if (roll.hasQuorum()) {
            quorumAtNs = nowNs.getAsLong();
        }
        notices.problem("recovery", nowNs.getAsLong() - quorumAtNs > PATIENCE_NS ? roll.recovery() : null);
        notices.quietProblem(
                "outvoted",
                roll.isOutvoted()
                        ? "This machine serves nothing. The running managers and shards are the other cluster's."
                        : null);
        notices.problem("rivals", roll.choice());
        notices.problem("reservation", membership.reservation(roll));
        return roll;
    }

    /**
     * Greets the replaced machines in case they have returned. They may know none of the running peers, and would
     * otherwise revive the earlier generation together.
     */
    private void informFormerPeers(RollCall roll) {
        if (roll.isListed() && roll.own().cluster().hasData()) {
            roll.own().peers().former().forEach(former -> port.inform(former, membership.greeting()));
        }
    }

    boolean isLocal(Peer peer) {
        return port.isLocal(peer);
    }

    /** Whether an address leads to this process. */
    boolean leadsHere(Peer self, RollCall roll) {
        Answer answer = port.callAll(List.of(self), membership.greeting()).getFirst();
        if (!roll.isOwn(answer)) {
            notices.waitFor(
                    "self",
                    "this machine at " + self + ": "
                            + (answer.greeting() == null ? answer.problem() : "another machine answers there")
                            + ". --address sets its address.");
        }
        return roll.isOwn(answer);
    }

    /** Reports the internal ports that a firewall blocks on peers that answer. Any thread may call this. */
    void probePorts() {
        for (Answer answer : lastAnswers) {
            Peer peer = answer.peer();
            List<Integer> blocked = answer.greeting() == null ? List.of() : peer.blockedPorts();
            if (!blocked.isEmpty()) {
                notices.waitFor(
                        "ports " + peer,
                        peer + ": these ports are unreachable: " + blocked
                                + ". Unless its processes are still starting, check its log and the firewall.");
            }
        }
    }
}
