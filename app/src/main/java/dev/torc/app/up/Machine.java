package dev.torc.app.up;

import dev.torc.app.up.Greeting.Holdings;
import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.coordination.LinkProbe;
import dev.torc.coordination.TlsFiles;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The life of one {@code torc up}. It waits until the {@link RollCall} lets it start, and runs its processes until it
 * is stopped. It returns to waiting when it is outvoted by another cluster, when a new {@link Generation} begins, and
 * to carry out an {@link Order}.
 */
final class Machine {
    private static final long WAITING_MS = 250;
    private static final long RUNNING_MS = 2_000;

    private final UpOptions options;
    private final UpDirectory directory;
    private final Notices notices;
    private final CountDownLatch stopped;
    private final Credentials credentials;
    private final StoredData data;
    private final @Nullable TlsFiles tls;
    private final MachineCertificate certificate;
    private final Membership membership;

    /** Whether this machine was the only peer, and has been given a longer list. */
    private boolean grows;

    /** The caller has locked the directory. */
    Machine(UpOptions options, UpDirectory directory, CountDownLatch stopped, Consumer<String> output)
            throws IOException {
        this.options = options;
        this.directory = directory;
        this.stopped = stopped;
        notices = new Notices(directory, output);
        credentials = new Credentials(options, directory);
        data = new StoredData(directory, new MemoryPlan(options).sizedSettings());
        PeerList given = options.check();
        Optional<PeerList> stored = directory.peers();
        if (stored.isPresent()
                && stored.get().current().size() == 1
                && given.current().size() > 1) {
            grows = Files.exists(directory.manager());
            stored = Optional.of(given);
        } else if (stored.isPresent() && !stored.get().isDescribedBy(given)) {
            throw new IOException(directory.root() + " belongs to a cluster with the peers " + stored.get()
                    + ". Start with that list. To change a peer, start its successor with --replace."
                    + " If most peers are lost for good, run 'torc cluster recover' here first");
        }
        membership = new Membership(
                stored.orElse(given),
                stored.isPresent(),
                data.identity().hasData() ? directory.generation() : Generation.FIRST,
                UUID.randomUUID().toString(),
                () -> new Holdings(
                        data.identity(),
                        credentials.passwordMark(),
                        credentials.secretMarks(),
                        directory.root().toString(),
                        data.sinceMs()),
                System::currentTimeMillis);
        certificate = new MachineCertificate(options, directory);
        certificate.install(listedSelf().map(Peer::host).orElse(null), this::firstToRefuseAtStart, notices::log);
        tls = options.hasTls() ? TlsFiles.ofOptions("--", directory.tlsKeys(), directory.tlsTrusted()) : null;
    }

    private Optional<Peer> firstToRefuseAtStart(SSLContext previous, SSLContext candidate) {
        return GreetingPort.firstToRefuse(credentials, membership.greeting(), previous, candidate);
    }

    /** Returns after a signal. */
    void run() throws IOException, InterruptedException {
        Files.deleteIfExists(directory.problems());
        for (Order order : Order.values()) {
            order.refuse(directory, "'torc up' has restarted. Try again");
        }
        if (options.directory.startsWith("~")) {
            notices.log("Warning: only a shell expands '~', so the data is in " + directory.root() + ".");
        }
        for (Path dump : data.isInCluster() ? List.<Path>of() : data.otherDumps()) {
            notices.log("Ignoring " + dump + " because of its name. 'torc restore " + dump
                    + "' loads it into the running cluster.");
        }
        for (Path aof : data.isInCluster() ? List.<Path>of() : data.otherAofDirectories()) {
            notices.log("Ignoring the AOF in " + aof + ", because its name is not the node's appenddirname.");
        }
        if (!options.proxyNeeds().hostsSessions()) {
            notices.log(
                    "Because of --proxy, the proxy runs as a separate process, and its clients share connections instead of having sessions.");
        }
        Peer first = membership.peers().current().getFirst();
        Peer likely = listedSelf().orElse(new Peer(first.host(), options.port));
        InetAddress bind = likely.isLoopback() ? InetAddress.getByName(likely.host()) : null;
        try (GreetingPort port = new GreetingPort(
                        new InetSocketAddress(bind, likely.greetingPort()),
                        credentials,
                        tls == null ? null : tls.context());
                HealthPort health =
                        new HealthPort(options, bind == null ? "0.0.0.0" : likely.host(), credentials, notices)) {
            port.serve(membership::hear);
            PeerWatch watch = new PeerWatch(port, membership, notices, System::nanoTime);
            do {
                RollCall roll = watch.greetAll();
                boolean _ = credentials.refresh(roll, notices);
                if (hasOrder(roll)) {
                    obey(roll);
                } else if (grows) {
                    grow(roll);
                } else if (membership.reservation(roll) == null
                        && roll.mayStart()
                        && join(watch, roll) instanceof Peer self) {
                    serve(self, roll, watch, health);
                }
            } while (goesOnAfter(WAITING_MS));
        }
    }

    /** Returns this machine's address if an option gives it, or a peer's address is local. */
    private Optional<Peer> listedSelf() {
        if (options.address() instanceof Peer given) {
            return Optional.of(given);
        }
        List<Peer> local = membership.peers().current().stream()
                .filter(peer -> peer.port() == options.port && peer.isThisMachine())
                .toList();
        if (local.size() > 1) {
            throw new IllegalArgumentException(
                    "several peers are this machine, " + local + "; choose one with --address");
        }
        return local.stream().findFirst();
    }

    /** Also recognizes a peer's address that leads here through NAT. */
    private Optional<Peer> knownSelf(RollCall roll) {
        return listedSelf()
                .or(() -> roll.answers().stream()
                        .filter(roll::isOwn)
                        .map(Answer::peer)
                        .findFirst());
    }

    private Optional<Peer> seat(RollCall roll) {
        return knownSelf(roll).filter(self -> membership.peers().idOf(self) != 0);
    }

    /** Tries once to join, and returns this machine's address if it has. */
    private @Nullable Peer join(PeerWatch watch, RollCall roll) throws IOException, InterruptedException {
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
                && directory.peers().isPresent()) {
            replaced = null;
        }
        boolean hasSeat = replaced != null || membership.peers().idOf(self) != 0;
        if (hasSeat && !watch.leadsHere(self, roll)) {
            return null;
        }
        membership.join(self, replaced, answers);
        if (data.isStandalone() && !adopt(self)) {
            return null;
        }
        return self;
    }

    /** Returns false if a signal came first. */
    private boolean adopt(Peer self) throws IOException, InterruptedException {
        Path file = data.adoptable();
        if (membership.peers().idOf(self) == 0) {
            throw new IOException("only a machine in --peers can adopt " + file + ". Move it to one of them, or away");
        }
        if (LinkProbe.of(self.isLoopback() ? self.host() : "127.0.0.1", self.port()) == LinkProbe.ACCEPTED) {
            throw new IOException("port " + self.port() + " is in use. Stop the server that owns " + file + " first");
        }
        AofConverter converter = new AofConverter(new MemoryPlan(options), directory, notices);
        if (!StoredData.isRedisAof(file)) {
            if (!converter.requireFit(file, file, stopped)) {
                return false;
            }
            refound(self);
            notices.log("The new cluster adopts " + data.adopt() + ", which is now in " + directory.node() + ".");
            return true;
        }
        FileTime written = StoredData.lastChange(file);
        Path dump = converter.convert(file, stopped);
        if (dump == null || !converter.requireFit(dump, file, stopped)) {
            return false;
        }
        if (!StoredData.lastChange(file).equals(written)) {
            throw new IOException(file + " changed during its replay. Stop the server that owns it first");
        }
        refound(self);
        notices.log("The new cluster adopts the data of " + file + ". The original files are now in "
                + data.adoptReplayed(file, dump) + ".");
        converter.cleanUp();
        return true;
    }

    private void grow(RollCall roll) throws IOException {
        if (seat(roll).orElse(null) instanceof Peer self) {
            refound(self);
            grows = false;
            notices.log("The cluster grows to " + membership.peers() + ", with this machine's data.");
        } else {
            notices.waitFor(
                    "self", "one of --peers to be this machine, which has the data. --address sets its address.");
        }
    }

    private void refound(Peer self) throws IOException {
        membership.refound(self);
        credentials.store(membership.generation().number());
        directory.store(membership.peers(), membership.generation());
    }

    /** Refuses the orders that would needlessly give up data, and returns whether another is pending. */
    private boolean hasOrder(RollCall roll) throws IOException {
        if (!isOrderPending()) {
            return false;
        }
        if (!roll.mayRejoin()) {
            Order.REJOIN.refuse(
                    directory, "no running machine belongs to another cluster, so this machine keeps its data");
        }
        if (!data.isInCluster() || seat(roll).isEmpty()) {
            Order.RECOVER.refuse(directory, "run this on a machine that is in --peers and has the cluster's data");
        } else if (!roll.hasLostQuorum() || roll.isOutvoted()) {
            Order.RECOVER.refuse(directory, RecoverCommand.NOT_NEEDED);
        }
        return isOrderPending();
    }

    private boolean isOrderPending() {
        return Stream.of(Order.values()).anyMatch(order -> order.isPending(directory));
    }

    private void obey(RollCall roll) throws IOException {
        boolean rejoins = roll.mayRejoin() && Order.REJOIN.isPending(directory);
        String outcome;
        if (rejoins) {
            grows = false;
            membership.leave(roll.own().cluster());
            Files.deleteIfExists(directory.peersFile());
            outcome = "This machine's data is now in " + data.setAsideAll() + ". Delete it when you no longer need it.";
        } else {
            refound(seat(roll).orElseThrow());
            outcome = "Rebuilding the cluster from this machine.";
        }
        notices.log(outcome);
        (rejoins ? Order.REJOIN : Order.RECOVER).confirm(directory, outcome);
    }

    private void serve(Peer self, RollCall first, PeerWatch watch, HealthPort health)
            throws IOException, InterruptedException {
        Generation generation = membership.generation();
        long dataBytes =
                new MemoryPlan(options).sizedSettings().memory.maxMemory.longValue();
        notices.log("Starting %s as %s, with %s for data."
                .formatted(
                        membership.peers().idOf(self) == 0 ? "a node and a proxy" : "a manager, a node and a proxy",
                        self,
                        dataBytes == 0 ? "no limit" : Quantity.written((double) dataBytes)));
        Configuration configuration = new Configuration(options, directory, credentials, self, generation.number());
        RollCall roll;
        try (RunningMachine running =
                new RunningMachine(configuration, tls, generation, membership, watch, health, notices)) {
            running.start(first);
            for (roll = watch.greetAll();
                    keepsRunning(roll, generation);
                    roll = isOrderPending() ? watch.greetAll() : watch.greetIfDue(roll)) {
                running.step(roll);
                checkFiles(self, watch, roll);
                if (!goesOnAfter(running.isSettled() ? RUNNING_MS : WAITING_MS)) {
                    notices.log("Stopping.");
                    running.handOver();
                    return;
                }
            }
        }
        if (roll.isOutvoted()) {
            directory.dropManager(); // it may have copied the other cluster's state by now
        }
    }

    private boolean keepsRunning(RollCall roll, Generation started) throws IOException {
        if (roll.isOutvoted()) {
            notices.log("Most peers belong to another cluster, so this machine stops serving.");
            return false;
        }
        if (roll.own().generation().number() != started.number()) {
            notices.log("The cluster has been rebuilt from another machine, so this machine's processes restart.");
            return false;
        }
        return !hasOrder(roll);
    }

    private void checkFiles(Peer self, PeerWatch watch, RollCall roll) {
        notices.problem("unused", data.unusedFiles());
        try {
            certificate.renew(
                    self.host(), roll.reachesAllMachines(), candidate -> watch.firstToRefuse(candidate, roll));
            notices.problem("tls", null);
        } catch (IOException e) {
            notices.problem("tls", MachineCertificate.refusal(e));
        }
    }

    private boolean goesOnAfter(long pauseMs) throws InterruptedException {
        return !stopped.await(pauseMs, TimeUnit.MILLISECONDS);
    }
}
