package dev.torc.app.up;

import dev.torc.app.cluster.MachineProblems;
import dev.torc.app.process.AddressFile;
import dev.torc.coordination.TlsFiles;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A machine while its processes run in one {@link Generation}: what is checked after each round of greetings. */
final class RunningMachine implements AutoCloseable {
    private final Configuration configuration;
    private final @Nullable TlsFiles tls;
    private final Membership membership;
    private final PeerWatch watch;
    private final HealthPort health;
    private final Notices notices;
    private final Services services;
    private PeerList peers;
    private Generation generation;
    private Arrival arrival;
    private boolean isReady;

    /** Whether the configuration files lack a change. */
    private boolean isOutdated;

    RunningMachine(
            Configuration configuration,
            @Nullable TlsFiles tls,
            Generation generation,
            Membership membership,
            PeerWatch watch,
            HealthPort health,
            Notices notices) {
        this.configuration = configuration;
        this.tls = tls;
        this.generation = generation;
        this.membership = membership;
        this.watch = watch;
        this.health = health;
        this.notices = notices;
        peers = membership.peers();
        services = new Services(configuration, notices);
        arrival = new Arrival(view(), false, membership.isRejoining(), watch::probePorts, notices);
    }

    private LocalView view() {
        return new LocalView(configuration, tls, generation.voters(peers));
    }

    /**
     * Starts the processes. An empty node that joins an existing cluster waits until the managers know that cluster,
     * because empty managers would otherwise form a new one with it.
     */
    void start(RollCall roll) throws IOException {
        health.show(services);
        services.configure(peers, generation);
        if (roll.own().cluster().hasData() || roll.clusterToJoin().isEmpty()) {
            services.startNodeAndProxy();
        }
    }

    /** Whether nothing is expected to change soon. */
    boolean isSettled() {
        return isReady && generation.equals(membership.generation());
    }

    /** @throws IOException if a process cannot start */
    void step(RollCall roll) throws IOException {
        services.requireAlive();
        try {
            follow(roll);
            storeAddresses();
            notices.problem("update", null);
        } catch (IOException e) {
            notices.problem("update", "Cannot update the configuration, and will retry: " + Problem.of(e));
        }
        if (!services.runs(Part.NODE) && (arrival.isFormed() || hasNothingToJoin(roll))) {
            services.startNodeAndProxy();
        }
        if (!isReady && arrival.isServing()) {
            isReady = true;
            notices.print("Ready at " + (tls == null ? "redis://" : "rediss://") + configuration.self()
                    + (arrival.isPasswordRefused()
                            ? " for the users that you have configured"
                            : " with the password in "
                                    + configuration.directory().password()));
        }
        if (isReady) {
            services.persist();
        }
        health.admitClients(isReady || arrival.isPartlyServed());
        // The managers' probes only connect, so they miss a certificate that one peer rejects.
        membership.announceServing(isReady && services.listens(Part.PROXY) && !roll.hasFailedHandshake());
        List<Peer> idle = roll.idlePeers();
        notices.quietProblem("idle", idle.isEmpty() ? null : MachineProblems.NOT_SERVING + idle + ".");
    }

    /** Whether the machines whose data the node was waiting for have returned empty. */
    private boolean hasNothingToJoin(RollCall roll) {
        return roll.mayStart() && roll.clusterToJoin().isEmpty() && membership.reservation(roll) == null;
    }

    private void follow(RollCall roll) throws IOException {
        isOutdated |= configuration.credentials().refresh(roll, notices);
        Generation next = Collections.max(List.of(generation, roll.own().generation()));
        if (configuration.self().equals(next.soleManager()) && roll.hasFollowers() && arrival.isFormed()) {
            next = next.withAllManagers();
        }
        if (!roll.own().peers().equals(peers) || !next.equals(generation)) {
            peers = roll.own().peers();
            generation = next;
            isOutdated = true;
            notices.log(
                    "The peers are now " + peers + (generation.soleManager() == null ? ", each with a manager." : "."));
        }
        if (isOutdated) {
            services.configure(peers, generation);
            arrival.close();
            arrival = new Arrival(view(), true, membership.isRejoining(), watch::probePorts, notices);
            isOutdated = false;
        }
        // The founder's manager must be first in the election, or the empty ones would elect each other.
        if (!generation.equals(membership.generation())
                && configuration.self().accepts(configuration.self().electionPort())) {
            membership.advanceTo(generation);
        }
        boolean hasReloaded = services.checkReloads();
        if (!configuration.credentials().isLoaded()) {
            loadPasswords(hasReloaded);
        }
        if (arrival.isFormed()) { // the proxy accepts a change only while the managers answer
            services.reload();
        }
        notices.problem(
                "sole",
                generation.soleManager() == null || roll.hasFollowers()
                        ? null
                        : generation.soleManager()
                                + " runs the only manager. Start 'torc up' on the other peers, or on new machines with --replace.");
    }

    private void storeAddresses() throws IOException {
        List<String> hosts = Stream.concat(peers.current().stream(), Stream.of(configuration.self()))
                .map(Peer::host)
                .distinct()
                .toList();
        UpDirectory.write(configuration.directory().addresses(), AddressFile.encode(hosts));
    }

    /** The node gets its passwords first, because it may need them to reach the managers. */
    private void loadPasswords(boolean haveOthersReloaded) throws IOException {
        try (LocalView view = view()) {
            if (view.updatePasswords(what -> notices.waitFor("passwords", what))
                    && arrival.isServing()
                    && haveOthersReloaded) {
                configuration.credentials().confirm();
            }
        }
    }

    /** Prepares for a planned stop. */
    void handOver() {
        health.admitClients(false);
        if (services.runs(Part.NODE)) {
            try (LocalView view = view()) {
                view.handOver(notices::log);
            }
        }
    }

    @Override
    public void close() {
        health.admitClients(false);
        membership.announceServing(false);
        notices.problem("idle", null);
        notices.problem("sole", null);
        arrival.close();
        services.close();
    }
}
