package dev.torc.app.up;

import dev.torc.app.up.Callers.Caller;
import dev.torc.app.up.Greeting.Holdings;
import dev.torc.app.up.GreetingPort.Answer;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The peer list and the generation, on which the machines of one cluster converge by greeting each other. Thread-safe.
 */
final class Membership {
    private final String process;
    private final Supplier<Holdings> holdings;
    private final LongSupplier wallMs;
    private PeerList peers;
    private Generation generation;
    private boolean isServing;
    private boolean seesRivals;

    /** The peers that had data when they last answered. */
    private final Set<Peer> holders = new HashSet<>();

    /** The unlisted machines that had data when they last called, while this one had none. */
    private final Set<String> unlistedHolders = new TreeSet<>();

    /** The cluster that an operator has told this machine to leave. */
    private ClusterIdentity left = ClusterIdentity.NONE;

    /** Whether the list is a cluster's, not just the command line's. */
    private boolean isConfirmed;

    Membership(
            PeerList peers,
            boolean isConfirmed,
            Generation generation,
            String process,
            Supplier<Holdings> holdings,
            LongSupplier wallMs) {
        this.peers = peers;
        this.isConfirmed = isConfirmed;
        this.generation = generation;
        this.process = process;
        this.holdings = holdings;
        this.wallMs = wallMs;
    }

    /**
     * Returns the membership that a starting machine has stored, or else the one on its command line.
     *
     * @throws IOException if the two contradict each other
     */
    static Membership restore(Disk disk, PeerList given, String process, LongSupplier wallMs) throws IOException {
        Optional<PeerList> stored = disk.peers().map(peers -> given.outgrows(peers) ? given : peers);
        if (stored.isPresent() && !stored.get().isDescribedBy(given)) {
            throw new IOException(disk.holdings().directory() + " belongs to a cluster with the peers " + stored.get()
                    + ". Start with that list. To change a peer, start its successor with --replace."
                    + " If most peers are lost for good, run 'torc cluster recover' here first");
        }
        Generation generation = disk.holdings().cluster().hasData() ? disk.generation() : Generation.FIRST;
        return new Membership(stored.orElse(given), stored.isPresent(), generation, process, disk::holdings, wallMs);
    }

    synchronized PeerList peers() {
        return peers;
    }

    synchronized Generation generation() {
        return generation;
    }

    synchronized Greeting greeting() {
        return new Greeting(process, wallMs.getAsLong(), peers, generation, holdings.get(), isServing, seesRivals);
    }

    /** Learns of replacements and recoveries from another machine, and returns the reply to it. */
    synchronized Greeting hear(Greeting other) {
        ClusterIdentity own = holdings.get().cluster();
        if (own.conflictsWith(other.cluster())) {
            return greeting();
        }
        if (peers.hasSameFounders(other.peers())) {
            peers = peers.merge(other.peers());
            if (own.matches(other.cluster())) {
                advanceTo(other.generation());
            }
        } else if (!isConfirmed
                && other.peers().isDescribedBy(peers)
                && (other.cluster().hasData() || !peers.hasReplacements())) {
            peers = other.peers();
        }
        return greeting();
    }

    /**
     * Takes a round of answers. A machine without data follows the cluster that it finds, even to an earlier
     * generation.
     */
    synchronized RollCall hearAll(List<Answer> answers, List<Caller> unlisted) {
        for (Answer answer : answers) {
            if (answer.greeting() instanceof Greeting other) {
                hear(other);
                boolean _ = other.cluster().hasData() ? holders.add(answer.peer()) : holders.remove(answer.peer());
            }
        }
        RollCall roll = new RollCall(greeting(), answers, unlisted);
        seesRivals = roll.seesRivals();
        if (roll.own().cluster().hasData()) {
            unlistedHolders.clear();
        } else {
            roll.unlistedMembers().forEach((name, other) -> {
                boolean _ = other.cluster().hasData() ? unlistedHolders.add(name) : unlistedHolders.remove(name);
            });
            generation = roll.clusterToJoin().orElse(generation);
        }
        return new RollCall(greeting(), answers, unlisted);
    }

    /** Returns why an empty machine must wait because of what it has seen earlier, or null. */
    synchronized @Nullable String reservation(RollCall roll) {
        if (roll.own().cluster().hasData()) {
            return null;
        }
        if (roll.holderOf(left) instanceof String holder) {
            return "Waiting for " + holder + " to rejoin too. To return to its cluster, restart 'torc up' here.";
        }
        if (roll.clusterToJoin().isPresent()) {
            return null;
        }
        return Stream.concat(
                        roll.answers().stream()
                                .filter(answer -> answer.greeting() == null && holders.contains(answer.peer()))
                                .map(answer -> answer.peer().toString()),
                        unlistedHolders.stream()
                                .filter(name -> !roll.unlistedMembers().containsKey(name)))
                .findFirst()
                .map(name ->
                        "Waiting for " + name + ", which has data. To start empty instead, restart 'torc up' here.")
                .orElse(null);
    }

    synchronized void announceServing(boolean serves) {
        isServing = serves;
        if (serves) {
            left = ClusterIdentity.NONE;
        }
    }

    /** Whether this machine has left a cluster, and has not served since. */
    synchronized boolean isRejoining() {
        return left.hasData();
    }

    synchronized void advanceTo(Generation next) {
        generation = Collections.max(List.of(generation, next));
    }

    /** Called when this machine has given up its data. It then takes the list of the cluster that it finds. */
    synchronized void leave(ClusterIdentity cluster) {
        left = cluster;
        isConfirmed = false;
    }

    /** Begins a generation in which this machine runs the only manager. */
    synchronized void refound(Peer self) {
        generation = generation.next(self, wallMs.getAsLong());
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
