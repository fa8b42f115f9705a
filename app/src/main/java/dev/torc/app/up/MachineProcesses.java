package dev.torc.app.up;

import dev.torc.app.process.AddressFile;
import dev.torc.coordination.TlsFiles;
import dev.torc.terminal.Problem;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The real {@link Processes}. */
final class MachineProcesses implements Processes {
    /** @param tls the {@link UpgradeCertificates} */
    record Links(
            PeerWatch watch,
            PeerEncryption encryption,
            @Nullable TlsFiles tls) {}

    /** What exists from a {@link #configure} until the next. */
    private record Configured(Setup setup, Configuration configuration, Services services, Arrival arrival) {}

    private final UpOptions options;
    private final UpDirectory directory;
    private final Credentials credentials;
    private final Links links;
    private final HealthPort health;
    private final Notices notices;
    private @Nullable Services services;
    private @Nullable Configured configured;

    MachineProcesses(
            UpOptions options,
            UpDirectory directory,
            Credentials credentials,
            Links links,
            HealthPort health,
            Notices notices) {
        this.options = options;
        this.directory = directory;
        this.credentials = credentials;
        this.links = links;
        this.health = health;
        this.notices = notices;
    }

    private Configured current() {
        return Objects.requireNonNull(configured);
    }

    private LocalView view(Configuration configuration, Setup setup) {
        return new LocalView(configuration, links.tls, setup.voters());
    }

    @Override
    public boolean refreshCredentials(RollCall roll) {
        try {
            if (links.encryption.hear(roll)) {
                notices.log("All machines are upgraded, so links between them now require TLS.");
            }
            notices.problem("encryption", null);
        } catch (IOException e) {
            notices.problem("encryption", "Cannot record the end of the upgrade, and will retry: " + Problem.of(e));
        }
        return credentials.refresh(roll, notices);
    }

    @Override
    public void configure(Setup setup, boolean isRejoining) throws IOException {
        Configuration configuration = new Configuration(
                options,
                directory,
                credentials,
                setup.self(),
                setup.generation().number(),
                links.tls != null);
        if (services == null) {
            logStart(setup);
            services = new Services(configuration, notices);
            health.show(services);
        }
        services.configure(setup);
        boolean isChange = configured != null;
        if (configured != null) {
            configured.arrival.close();
        }
        Arrival arrival =
                new Arrival(view(configuration, setup), isChange, isRejoining, links.watch::probePorts, notices);
        configured = new Configured(setup, configuration, services, arrival);
    }

    private void logStart(Setup setup) {
        long dataBytes =
                new MemoryPlan(options).sizedSettings().memory.maxMemory.longValue();
        notices.log("Starting %s as %s, with %s for data."
                .formatted(
                        setup.peers().idOf(setup.self()) == 0 ? "a node and a proxy" : "a manager, a node and a proxy",
                        setup.self(),
                        dataBytes == 0 ? "no limit" : Quantity.written((double) dataBytes)));
    }

    @Override
    public void startNode() {
        current().services.startNodeAndProxy();
    }

    @Override
    public void requireAlive() throws IOException {
        current().services.requireAlive();
    }

    @Override
    public void maintain() throws IOException {
        Configured now = current();
        now.services.reportProblems();
        if (!credentials.isLoaded()) {
            loadPasswords(now);
        }
        if (progress() != Progress.NONE) { // the proxy accepts a change only while the managers answer
            now.services.reload();
        }
        List<String> hosts = Stream.concat(now.setup.peers().current().stream(), Stream.of(now.setup.self()))
                .map(Peer::host)
                .distinct()
                .toList();
        UpDirectory.write(directory.addresses(), AddressFile.encode(hosts));
    }

    /** The node gets its passwords first, because it may need them to reach the managers. */
    private void loadPasswords(Configured now) throws IOException {
        try (LocalView view = view(now.configuration, now.setup)) {
            if (view.updatePasswords(what -> notices.waitFor("passwords", what))
                    && progress() == Progress.SERVING
                    && now.services.haveCurrentFiles()) {
                credentials.confirm();
            }
        }
    }

    @Override
    public Progress progress() {
        Progress progress = current().arrival.progress();
        return progress == Progress.SERVING && current().services.awaitsManager() ? Progress.FORMED : progress;
    }

    @Override
    public boolean isManagerListening() {
        Peer self = current().setup.self();
        return self.accepts(self.electionPort());
    }

    @Override
    public boolean hasProxy() {
        return current().services.hasProxy();
    }

    @Override
    public void announceReady() {
        Configured now = current();
        now.services.persist();
        notices.print("Ready at " + (options.hasTls() ? "rediss://" : "redis://") + now.setup.self()
                + (now.arrival.isPasswordRefused()
                        ? " for the users that you have configured"
                        : " with the password in " + directory.password()));
    }

    @Override
    public void admitClients(boolean admits) {
        health.admitClients(admits);
    }

    @Override
    public void handOver() {
        if (configured instanceof Configured now && now.services.runs(Part.NODE)) {
            try (LocalView view = view(now.configuration, now.setup)) {
                view.handOver(notices::log);
            }
        }
    }

    @Override
    public void stop() {
        if (configured != null) {
            configured.arrival.close();
            configured = null;
        }
        if (services != null) {
            services.close();
            services = null;
        }
    }
}
