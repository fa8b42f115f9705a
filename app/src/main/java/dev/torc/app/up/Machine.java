package dev.torc.app.up;

import dev.torc.app.cluster.MachineProblems;
import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.app.up.Processes.Progress;
import dev.torc.app.up.Processes.Setup;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a machine of {@code torc up} runs its processes, and for which cluster. Each {@link #step} takes a
 * {@link RollCall} and makes at most one transition. The machine is handed its disk, network and processes, so a
 * simulator can run it.
 *
 * <pre>
 * state      runs           event                                        next state
 * GROWING    nothing        it finds its seat, and begins a generation   WAITING
 * WAITING    nothing        an order to rejoin or to recover             WAITING
 *                           a majority agrees, and the machine is empty  JOINING
 *                           and a peer has data
 *                           a majority agrees otherwise                  STARTING
 * JOINING    manager        the managers know the cluster, or the        STARTING
 *                           machines with data have returned empty
 * STARTING   all            the proxy has served every shard             SERVING
 * JOINING, STARTING,        it is outvoted, another generation begins,   WAITING
 * SERVING                   or an order arrives
 * </pre>
 *
 * <p>An empty node waits in {@code JOINING}, because empty managers would otherwise form a new cluster with it.
 */
final class Machine {
    enum State {
        /** It was the only peer, and has been given a longer list. */
        GROWING,
        WAITING,
        JOINING,
        STARTING,
        SERVING
    }

    private static final long BUSY_MS = 250;
    private static final long SETTLED_MS = 2_000;

    private final UpOptions options;
    private final Membership membership;
    private final Disk disk;
    private final PeerWatch watch;
    private final Processes processes;
    private final Notices notices;

    private State state;
    private @Nullable RollCall lastRoll;

    /** Null in the states that run nothing. */
    private @Nullable Setup setup;

    /** Whether the processes lack a change of the setup or of the passwords. */
    private boolean isOutdated;

    Machine(UpOptions options, Membership membership, Disk disk, PeerWatch watch, Processes processes, Notices notices)
            throws IOException {
        this.options = options;
        this.membership = membership;
        this.disk = disk;
        this.watch = watch;
        this.processes = processes;
        this.notices = notices;
        boolean grows = disk.peers().filter(membership.peers()::outgrows).isPresent() && disk.hasManagerState();
        state = grows ? State.GROWING : State.WAITING;
    }

    State state() {
        return state;
    }

    /**
     * Returns the pause until the next step, in milliseconds.
     *
     * @throws IOException if the machine cannot start
     */
    long step() throws IOException, InterruptedException {
        RollCall roll =
                setup == null || lastRoll == null || isOrderPending() ? watch.greetAll() : watch.greetIfDue(lastRoll);
        lastRoll = roll;
        state = setup instanceof Setup current ? run(current, roll) : prepare(roll);
        return state == State.SERVING && setup != null && setup.generation().equals(membership.generation())
                ? SETTLED_MS
                : BUSY_MS;
    }

    /** Prepares for a planned stop. */
    void handOver() {
        if (setup != null) {
            notices.log("Stopping.");
            processes.admitClients(false);
            processes.handOver();
        }
    }

    /** Stops the processes. */
    void stop() {
        processes.admitClients(false);
        membership.announceServing(false);
        notices.problem("idle", null);
        notices.problem("sole", null);
        processes.stop();
        setup = null;
    }

    // ---- while nothing runs

    private State prepare(RollCall roll) throws IOException, InterruptedException {
        boolean _ = processes.refreshCredentials(roll);
        if (hasOrder(roll)) {
            return obey(roll);
        }
        if (state == State.GROWING) {
            return grow(roll);
        }
        return membership.reservation(roll) == null && roll.mayStart() && join(roll) instanceof Peer self
                ? start(self, roll)
                : State.WAITING;
    }

    /** Also recognizes a peer's address that leads here through NAT. */
    private Optional<Peer> knownSelf(RollCall roll) {
        return options.listedSelf(membership.peers(), watch::isLocal)
                .or(() -> roll.answers().stream()
                        .filter(roll::isOwn)
                        .map(Answer::peer)
                        .findFirst());
    }

    private Optional<Peer> seat(RollCall roll) {
        return knownSelf(roll).filter(self -> membership.peers().idOf(self) != 0);
    }

    /** Tries once to join, and returns this machine's address if it has. */
    private @Nullable Peer join(RollCall roll) throws IOException, InterruptedException {
        List<Answer> answers = roll.answers();
        Optional<Peer> known = knownSelf(roll);
        if (known.isEmpty()
                && options.replaced == null
                && answers.stream().anyMatch(answer -> answer.problem().equals(Answer.UNKNOWN_NAME))) {
            notices.waitFor("self", "all names to resolve, because one may be this machine's. --address skips this.");
            return null;
        }
        Peer self = known.or(() -> answers.stream()
                        .filter(answer -> answer.greeting() != null)
                        .map(answer -> new Peer(answer.localHost(), options.port))
                        .findFirst())
                .orElseThrow();
        // --replace may stay in the options file after it has taken effect.
        Peer replaced = options.replaced();
        if (replaced != null
                && membership.peers().idOf(replaced) == 0
                && disk.peers().isPresent()) {
            replaced = null;
        }
        boolean hasSeat = replaced != null || membership.peers().idOf(self) != 0;
        if (hasSeat && !watch.leadsHere(self, roll)) {
            return null;
        }
        membership.join(self, replaced, answers);
        if (disk.isStandalone()) {
            Disk.Adoption adoption = disk.prepareAdoption(self, hasSeat);
            if (adoption == null) {
                return null;
            }
            refound(self);
            adoption.complete();
        }
        return self;
    }

    private State grow(RollCall roll) throws IOException {
        if (seat(roll).orElse(null) instanceof Peer self) {
            refound(self);
            notices.log("The cluster grows to " + membership.peers() + ", with this machine's data.");
            return State.WAITING;
        }
        notices.waitFor("self", "one of --peers to be this machine, which has the data. --address sets its address.");
        return State.GROWING;
    }

    private void refound(Peer self) throws IOException {
        membership.refound(self);
        disk.store(membership.peers(), membership.generation());
    }

    private State start(Peer self, RollCall roll) throws IOException {
        configure(new Setup(self, membership.peers(), membership.generation()));
        return roll.own().cluster().hasData() || roll.clusterToJoin().isEmpty() ? startNode() : State.JOINING;
    }

    // ---- orders

    /** Refuses the orders that would needlessly give up data, and returns whether another is pending. */
    private boolean hasOrder(RollCall roll) throws IOException {
        if (!isOrderPending()) {
            return false;
        }
        if (!roll.mayRejoin()) {
            disk.refuse(Order.REJOIN, "no running machine belongs to another cluster, so this machine keeps its data");
        }
        if (!disk.isInCluster() || seat(roll).isEmpty()) {
            disk.refuse(Order.RECOVER, "run this on a machine that is in --peers and has the cluster's data");
        } else if (!roll.hasLostQuorum() || roll.isOutvoted()) {
            disk.refuse(Order.RECOVER, RecoverCommand.NOT_NEEDED);
        }
        return isOrderPending();
    }

    private boolean isOrderPending() {
        return Stream.of(Order.values()).anyMatch(disk::isPending);
    }

    private State obey(RollCall roll) throws IOException {
        if (roll.mayRejoin() && disk.isPending(Order.REJOIN)) {
            membership.leave(roll.own().cluster());
            confirm(
                    Order.REJOIN,
                    "This machine's data is now in " + disk.setAside() + ". Delete it when you no longer need it.");
            return State.WAITING;
        }
        refound(seat(roll).orElseThrow());
        confirm(Order.RECOVER, "Rebuilding the cluster from this machine.");
        return state;
    }

    private void confirm(Order order, String outcome) throws IOException {
        notices.log(outcome);
        disk.confirm(order, outcome);
    }

    // ---- while processes run

    private State run(Setup current, RollCall roll) throws IOException {
        if (mustStop(current, roll)) {
            stop();
            if (roll.isOutvoted()) {
                disk.dropManagerState(); // it may have copied the other cluster's state by now
            }
            return State.WAITING;
        }
        processes.requireAlive();
        try {
            follow(current, roll);
            processes.maintain();
            notices.problem("update", null);
        } catch (IOException e) {
            notices.problem("update", "Cannot update the configuration, and will retry: " + Problem.of(e));
        }
        State next = advance(roll);
        publish(next, roll);
        return next;
    }

    private boolean mustStop(Setup current, RollCall roll) throws IOException {
        if (roll.isOutvoted()) {
            notices.log("Most peers belong to another cluster, so this machine stops serving.");
            return true;
        }
        if (roll.own().generation().number() != current.generation().number()) {
            notices.log("The cluster has been rebuilt from another machine, so this machine's processes restart.");
            return true;
        }
        return hasOrder(roll);
    }

    /** Follows replacements, the return of the other managers after a recovery, and changed passwords. */
    private void follow(Setup current, RollCall roll) throws IOException {
        isOutdated |= processes.refreshCredentials(roll);
        Generation generation =
                Collections.max(List.of(current.generation(), roll.own().generation()));
        if (current.self().equals(generation.soleManager())
                && roll.hasFollowers()
                && processes.progress() != Progress.NONE) {
            generation = generation.withAllManagers();
        }
        Setup next = new Setup(current.self(), roll.own().peers(), generation);
        if (!next.equals(current)) {
            isOutdated = true;
            notices.log("The peers are now " + next.peers()
                    + (generation.soleManager() == null ? ", each with a manager." : "."));
        }
        if (isOutdated) {
            configure(next);
        }
        // The founder's manager must be first in the election, or the empty ones would elect each other.
        if (!generation.equals(membership.generation()) && processes.isManagerListening()) {
            membership.advanceTo(generation);
        }
        notices.problem(
                "sole",
                generation.soleManager() == null || roll.hasFollowers()
                        ? null
                        : generation.soleManager()
                                + " runs the only manager. Start 'torc up' on the other peers, or on new machines with --replace.");
    }

    private void configure(Setup next) throws IOException {
        setup = next;
        disk.store(next.peers(), next.generation());
        processes.configure(next, membership.isRejoining());
        isOutdated = false;
    }

    private State advance(RollCall roll) {
        if (state == State.JOINING && (processes.progress() != Progress.NONE || hasNothingToJoin(roll))) {
            return startNode();
        }
        if (state == State.STARTING && processes.progress() == Progress.SERVING) {
            processes.announceReady();
            return State.SERVING;
        }
        return state;
    }

    private boolean hasNothingToJoin(RollCall roll) {
        return roll.mayStart() && roll.clusterToJoin().isEmpty() && membership.reservation(roll) == null;
    }

    private State startNode() {
        processes.startNode();
        return State.STARTING;
    }

    /** Tells load balancers, peers and the operator how the machine is doing. */
    private void publish(State next, RollCall roll) {
        processes.admitClients(next == State.SERVING || processes.progress() == Progress.PARTLY_SERVED);
        // The managers' probes only connect, so they miss a handshake that one peer rejects.
        membership.announceServing(next == State.SERVING && processes.hasProxy() && !roll.hasFailedHandshake());
        List<Peer> idle = roll.idlePeers();
        notices.quietProblem("idle", idle.isEmpty() ? null : MachineProblems.NOT_SERVING + idle + ".");
        notices.problem("unused", disk.unusedFiles());
    }
}
