package dev.torc.app.up;

import dev.torc.app.process.Supervisor;
import dev.torc.coordination.LinkProbe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The child processes of a machine in one {@link Generation}. One thread changes this object, and any may read it. */
final class Services implements AutoCloseable {
    /** The node gets its changes as commands instead. */
    private static final List<Part> RELOADING = List.of(Part.PROXY, Part.MANAGER);

    private record Child(Service service, Supervisor supervisor) {}

    private final Configuration configuration;
    private final UpDirectory directory;
    private final Notices notices;
    private final Map<Part, Child> running = new ConcurrentSkipListMap<>();
    private int ensembleSize;

    Services(Configuration configuration, Notices notices) {
        this.configuration = configuration;
        this.directory = configuration.directory();
        this.notices = notices;
    }

    /** Writes the configuration, and has the processes reload it. The manager starts, restarts or stops as needed. */
    void configure(PeerList peers, Generation generation) throws IOException {
        PeerList voters = generation.voters(peers);
        int id = voters.idOf(configuration.self());
        if ((id == 0 || voters.seats().size() != ensembleSize)
                && running.remove(Part.MANAGER) instanceof Child manager) {
            if (id == 0) {
                notices.log("This machine has been replaced, so its manager stops.");
            }
            manager.supervisor.close();
        }
        Files.createDirectories(directory.node());
        configuration.credentials().store(generation.number());
        new NodeFile(configuration.options(), directory).write(configuration.node(voters));
        UpDirectory.write(directory.proxyOptions(), configuration.proxy(voters));
        directory.store(peers, generation);
        for (Part part : RELOADING) {
            if (running.get(part) instanceof Child child) {
                child.service.reloads().filesChanged();
            }
        }
        if (id == 0 || runs(Part.MANAGER)) {
            reload();
        }
        if (id != 0) {
            List<String> owners =
                    configuration.credentials().ownerMarks(peers.idOf(configuration.self()), generation.number());
            if (directory.claimManager(id, owners)) {
                notices.log(
                        "The manager's state is from before a recovery, or for another secret or seat, so the manager starts empty. The data is kept.");
            }
            ensembleSize = voters.seats().size();
            start(Part.MANAGER, configuration.manager(id, peers));
        }
    }

    /** Asks the processes that lack the current files to reload them. */
    void reload() {
        running.values().forEach(child -> child.service.reloads().sendIfNeeded());
    }

    /** Reports rejected reloads, and returns whether all processes have the current files. */
    boolean checkReloads() {
        for (Part part : RELOADING) {
            notices.problem(
                    "reload of " + part,
                    running.get(part) instanceof Child child
                                    && child.service.reloads().rejection() instanceof String reason
                            ? "The " + part + " keeps its previous passwords and peers until this is fixed: " + reason
                            : null);
        }
        return running.values().stream()
                .allMatch(child -> child.service.reloads().isConfirmed());
    }

    void startNodeAndProxy() throws IOException {
        start(Part.NODE, List.of("server", directory.nodeConfig().toString()));
        start(Part.PROXY, List.of("proxy", "@" + directory.proxyOptions()));
    }

    private void start(Part part, List<String> arguments) throws IOException {
        if (!runs(part)) {
            Service service = new Service(part, arguments, configuration, notices);
            Child child = new Child(service, new Supervisor(service, notices::log));
            Arrays.stream(Part.values()).filter(service::includes).forEach(each -> running.put(each, child));
        }
    }

    boolean runs(Part part) {
        return running.containsKey(part);
    }

    @Nullable InetSocketAddress adminAddress(Part part) {
        return running.get(part) instanceof Child child ? child.service.adminAddress(part) : null;
    }

    /** Whether a process has finished its start, which one in a crash loop never does. */
    boolean listens(Part part) {
        return adminAddress(part) instanceof InetSocketAddress admin
                && LinkProbe.of(admin.getHostString(), admin.getPort()) == LinkProbe.ACCEPTED;
    }

    /** Makes sure that one failing child no longer takes down the others. */
    void persist() {
        running.values().forEach(child -> child.supervisor.persist());
    }

    void requireAlive() throws IOException {
        if (running.values().stream().anyMatch(child -> child.supervisor.failure() != null)) {
            throw new IOException("a process cannot start; see its messages above");
        }
    }

    @Override
    public void close() {
        running.values().stream().distinct().forEach(child -> child.supervisor.close());
        running.clear();
        RELOADING.forEach(part -> notices.problem("reload of " + part, null));
    }
}
