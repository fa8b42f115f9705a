package dev.torc.app.up;

import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.coordination.TlsFiles;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Problem;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The life of one {@code torc up}: find the peers, start the services, follow replacements, and stop in order. */
final class Machine {
    private static final long WAITING_MS = 250;
    private static final long RUNNING_MS = 2_000;

    /** A usual start takes less, so until then there is nothing to diagnose. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(15);

    private final UpOptions options;
    private final UpDirectory directory;
    private final Consumer<String> log;
    private final CountDownLatch stopped;
    private final Secret secret;
    private final String password;
    private final @Nullable TlsFiles tls;
    private final MachineCertificate certificate;
    private final Membership membership;

    /** The caller has locked the directory. */
    Machine(UpOptions options, UpDirectory directory, CountDownLatch stopped, Consumer<String> log) throws IOException {
        this.options = options;
        this.directory = directory;
        this.stopped = stopped;
        this.log = log;
        secret = Secret.read(options.secretFile);
        password = Objects.requireNonNullElse(NodeAccess.firstLine(options.passwordFile), secret.applicationPassword());
        if (password.isBlank() || new Secret(password.strip()).adminPassword().equals(secret.adminPassword())) {
            throw new IOException("the applications' password must be neither empty nor the secret");
        }
        PeerList given = options.check();
        Optional<PeerList> stored = directory.peers();
        if (stored.isPresent() && !stored.get().isDescribedBy(given)) {
            throw new IOException(directory.root() + " belongs to a cluster with the peers " + stored.get()
                    + ". Use that list, or an empty directory. To change a peer, start its successor with --replace");
        }
        membership = new Membership(
                stored.orElse(given),
                stored.isPresent(),
                UUID.randomUUID().toString(),
                secret.sign("mark " + password),
                System::currentTimeMillis);
        certificate = new MachineCertificate(options, directory);
        certificate.install(listedSelf().map(Peer::host).orElse(null), log);
        tls = options.hasTls() ? TlsFiles.ofOptions("--", directory.tlsKeys(), directory.tlsTrusted()) : null;
    }

    /** Returns after a signal. */
    void run() throws IOException, InterruptedException {
        Peer first = membership.peers().current().getFirst();
        Peer likely = listedSelf().orElse(new Peer(first.host(), options.port));
        InetAddress bind = likely.isLoopback() ? InetAddress.getByName(likely.host()) : null;
        long dataBytes = new Configuration(options, directory, secret, likely)
                .sizedSettings()
                .memory
                .maxMemory
                .longValue();
        try (GreetingPort port = new GreetingPort(
                new InetSocketAddress(bind, likely.greetingPort()), secret, tls == null ? null : tls.context())) {
            port.serve(membership::hear);
            PeerWatch watch = new PeerWatch(port, membership, log);
            Optional<Peer> self = join(watch);
            while (self.isEmpty() && goesOnAfter(WAITING_MS)) {
                self = join(watch);
            }
            if (self.isPresent()) {
                log.accept("Starting %s as %s, with %s for data."
                        .formatted(
                                membership.peers().idOf(self.get()) == 0
                                        ? "a node and a proxy"
                                        : "a manager, a node and a proxy",
                                self.get(),
                                dataBytes == 0 ? "no limit" : Quantity.written((double) dataBytes)));
                serve(new Configuration(options, directory, secret, self.get()), watch);
            }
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

    /** Tries once to join, and returns this machine's address if it has. */
    private Optional<Peer> join(PeerWatch watch) throws IOException {
        List<Answer> answers = watch.greetAll();
        if (!membership.hasMajority(answers)) {
            return Optional.empty();
        }
        Optional<Peer> self = listedSelf()
                .or(() -> answers.stream()
                        .filter(membership::isOwn)
                        .map(Answer::peer)
                        .findFirst());
        if (self.isEmpty()
                && options.replaced == null
                && answers.stream().anyMatch(answer -> answer.problem().equals(Answer.UNKNOWN_NAME))) {
            watch.waitFor("self", "all names to resolve, because one may be this machine's. --address skips this.");
            return self;
        }
        self = self.or(() -> answers.stream()
                .filter(answer -> answer.greeting() != null)
                .map(answer -> new Peer(answer.localHost(), options.port))
                .findFirst());
        // --replace may stay in the options file after it has taken effect.
        Peer replaced = options.replaced();
        if (replaced != null
                && membership.peers().idOf(replaced) == 0
                && directory.peers().isPresent()) {
            replaced = null;
        }
        boolean hasSeat = replaced != null || membership.peers().idOf(self.orElseThrow()) != 0;
        if (hasSeat && !watch.leadsHere(self.orElseThrow())) {
            return Optional.empty();
        }
        membership.join(self.orElseThrow(), replaced, answers);
        return self;
    }

    private void serve(Configuration configuration, PeerWatch watch) throws IOException, InterruptedException {
        UpDirectory.write(directory.password(), password);
        UpDirectory.write(directory.adminPassword(), secret.adminPassword());
        UpDirectory.write(directory.managerPassword(), secret.managerPassword());
        try (Services services = new Services(configuration, log);
                Running running = new Running(configuration, services, watch)) {
            services.start(running.applied);
            do {
                services.requireAlive();
                running.step();
            } while (goesOnAfter(running.isReady ? RUNNING_MS : WAITING_MS));
            log.accept("Stopping.");
            running.view.handOver(log);
        }
    }

    private boolean goesOnAfter(long pauseMs) throws InterruptedException {
        return !stopped.await(pauseMs, TimeUnit.MILLISECONDS);
    }

    /** What is checked periodically while the services run. */
    private final class Running implements AutoCloseable {
        private final Configuration configuration;
        private final Services services;
        private final PeerWatch watch;
        private PeerList applied = membership.peers();
        private LocalView view;
        private long diagnoseAtNs = System.nanoTime() + QUIET_NS;
        private boolean hasProbed;
        private boolean isReady;
        private boolean isPlaced;

        /** Whether the node and the proxy may not have the last replacement yet. */
        private boolean isReaddressing;

        Running(Configuration configuration, Services services, PeerWatch watch) {
            this.configuration = configuration;
            this.services = services;
            this.watch = watch;
            view = new LocalView(configuration, tls, applied);
        }

        void step() {
            List<Answer> answers = watch.greetAll();
            try {
                followPeers();
            } catch (IOException e) {
                watch.once("update", "Cannot update the configuration, and will retry: " + Problem.of(e));
            }
            try {
                certificate.renew(configuration.self().host());
            } catch (IOException e) {
                watch.once("tls", MachineCertificate.refusal(e));
            }
            if (!isReady && view.isServing(password)) {
                isReady = true;
                services.persist();
                log.accept("Ready at " + (tls == null ? "redis://" : "rediss://") + configuration.self()
                        + " with the password in " + directory.password());
            }
            if (isReady && !isPlaced && view.succeedDeadNode()) {
                isPlaced = true;
                view.close();
            }
            if ((!isReady || !hasProbed) && System.nanoTime() - diagnoseAtNs > 0) {
                watch.probePorts(answers);
                if (!isReady) {
                    watch.waitFor("cluster", view.diagnose());
                }
                hasProbed = true;
                diagnoseAtNs = System.nanoTime() + QUIET_NS;
            }
        }

        private void followPeers() throws IOException {
            PeerList now = membership.peers();
            if (!now.equals(applied)) {
                services.readdress(now);
                log.accept("The peers are now " + now + ".");
                applied = now;
                view.close();
                view = new LocalView(configuration, tls, now);
                isReaddressing = true;
            }
            if (isReaddressing && view.isServing(password)) {
                services.readdress(now); // a proxy keeps its old list unless the managers answer
                view.readdressNode();
                isReaddressing = false;
            }
        }

        @Override
        public void close() {
            view.close();
        }
    }
}
