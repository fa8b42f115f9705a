package dev.torc.app.up;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One lifetime of a cluster's managers. Recovery, growth from one machine and the adoption of a standalone server's
 * data all begin a new generation. Its founder runs the only manager, which rebuilds the cluster's state from the
 * nodes, until a majority of the peers has joined.
 *
 * <p>The managers' password depends on the number, so the processes of an earlier generation are fenced off.
 *
 * @param soleManager the founder while it runs the only manager, and null afterwards
 */
record Generation(long number, @Nullable Peer soleManager) implements Comparable<Generation> {
    static final Generation FIRST = new Generation(0, null);

    private static final Comparator<Generation> ORDER = Comparator.comparingLong(Generation::number)
            .thenComparing(each -> each.soleManager == null)
            .thenComparing(Generation::encode);

    static Generation decode(String text) {
        String[] parts = text.split("@", 2);
        return new Generation(Long.parseLong(parts[0]), parts.length == 1 ? null : Peer.parse(parts[1], 0));
    }

    String encode() {
        return number + (soleManager == null ? "" : "@" + soleManager);
    }

    /** The time keeps the numbers apart when two machines are recovered independently. */
    Generation next(Peer founder, long wallMs) {
        return new Generation(Math.max(number + 1, wallMs), founder);
    }

    Generation withAllManagers() {
        return new Generation(number, null);
    }

    /** Returns the peers that run a manager. */
    PeerList voters(PeerList peers) {
        return soleManager == null ? peers : PeerList.of(List.of(soleManager));
    }

    @Override
    public int compareTo(Generation other) {
        return ORDER.compare(this, other);
    }
}
