package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.text.Plural;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the peers' answers which machine this is, and whether it may start. It starts once a majority of the
 * peers agrees with it, so a mistyped option cannot found a second cluster. It does no I/O. Thread-safe.
 */
final class Membership {
    /** A promoted replica applies its own clock to all TTLs. */
    private static final long MAX_CLOCK_SKEW_MS = 30_000;

    private final String process;
    private final String passwordMark;
    private final LongSupplier wallMs;
    private PeerList peers;

    /** Whether the list is a cluster's, not just the command line's. */
    private boolean isConfirmed;

    Membership(PeerList peers, boolean isConfirmed, String process, String passwordMark, LongSupplier wallMs) {
        this.peers = peers;
        this.isConfirmed = isConfirmed;
        this.process = process;
        this.passwordMark = passwordMark;
        this.wallMs = wallMs;
    }

    synchronized PeerList peers() {
        return peers;
    }

    synchronized Greeting greeting() {
        return new Greeting(process, wallMs.getAsLong(), passwordMark, peers);
    }

    /** Learns of replacements from another machine, and returns the reply to it. */
    synchronized Greeting hear(Greeting other) {
        if (peers.isSameCluster(other.peers())) {
            peers = peers.merge(other.peers());
        } else if (!isConfirmed && other.peers().isDescribedBy(peers)) {
            peers = other.peers();
        }
        return greeting();
    }

    /** Returns why a peer does not count, or an empty text if it does. */
    synchronized String objection(Answer answer) {
        Greeting other = answer.greeting();
        if (other == null) {
            return answer.problem();
        }
        if (!peers.isSameCluster(other.peers())) {
            return "it has a different peer list, " + other.peers()
                    + ". To take over from a dead machine, use that list and --replace";
        }
        long skewMs = other.wallMs() - wallMs.getAsLong();
        return Math.abs(skewMs) <= MAX_CLOCK_SKEW_MS
                ? ""
                : "its clock is about " + Plural.of(Math.round(Math.abs(skewMs) / 60_000.0), "minute")
                        + (skewMs > 0 ? " ahead of" : " behind") + " this machine's. Synchronize both with NTP";
    }

    boolean hasOtherPassword(Answer answer) {
        return answer.greeting() instanceof Greeting other
                && !other.passwordMark().equals(passwordMark);
    }

    boolean isOwn(Answer answer) {
        return answer.greeting() instanceof Greeting other && other.process().equals(process);
    }

    synchronized boolean hasMajority(List<Answer> answers) {
        return answers.stream().map(Answer::peer).toList().equals(peers.current())
                && answers.stream()
                                .filter(answer -> objection(answer).isEmpty())
                                .count()
                        >= peers.majority();
    }

    /**
     * Joins the cluster.
     *
     * @param replaced the machine whose seat this one takes, unless it has a seat already
     * @throws IllegalArgumentException if that machine cannot be replaced
     */
    synchronized void join(Peer self, @Nullable Peer replaced, List<Answer> answers) {
        if (replaced != null && peers.idOf(self) == 0) {
            if (answers.stream().anyMatch(answer -> answer.peer().equals(replaced) && answer.greeting() != null)) {
                throw new IllegalArgumentException(
                        replaced + " is still running. Stop 'torc up' there before replacing it");
            }
            peers = peers.replace(replaced, self);
        }
        isConfirmed = true;
    }
}
