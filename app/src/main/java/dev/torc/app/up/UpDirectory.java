package dev.torc.app.up;

import dev.torc.app.cluster.TryPlan;
import dev.torc.filelock.LockedFile;
import dev.torc.storage.WholeFile;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The files below {@code --dir}.
 *
 * <pre>
 * node/, manager/   their data
 * peers             "torc-peers 1", then the {@link PeerList}
 * generation        "torc-generation 1", then the {@link Generation}, unless it is the first
 * peer-tls          the {@link PeerEncryption}: "prefer" during an upgrade from 1.2.0, and otherwise "require"
 * rotation          the {@link RotationHistory}
 * set-aside-TIME/   data that an adoption or {@code torc cluster rejoin} has replaced
 * metrics-password  for the metrics on the admin port
 * password          for applications
 * admin-password    for the nodes' ports and the console
 * run/              the children's configuration, rewritten at every start
 * </pre>
 */
record UpDirectory(Path root) {
    static final String DEFAULT = "/var/lib/torc";

    private static final String PEERS_HEADER = "torc-peers 1";
    private static final String GENERATION_HEADER = "torc-generation 1";

    UpDirectory {
        root = root.toAbsolutePath();
    }

    Path node() {
        return root.resolve("node");
    }

    Path manager() {
        return root.resolve("manager");
    }

    Path peersFile() {
        return root.resolve("peers");
    }

    Path peerTls() {
        return root.resolve("peer-tls");
    }

    Path password() {
        return root.resolve("password");
    }

    Path adminPassword() {
        return root.resolve("admin-password");
    }

    Path metricsPassword() {
        return root.resolve("metrics-password");
    }

    Path topology() {
        return node().resolve("cluster-topology");
    }

    private Path generationFile() {
        return root.resolve("generation");
    }

    Path problems() {
        return root.resolve("run/problems");
    }

    Path addresses() {
        return root.resolve("run/addresses");
    }

    Path managerPassword() {
        return root.resolve("run/manager-password");
    }

    Path managersFile() {
        return root.resolve("run/managers");
    }

    Path nodeConfig() {
        return root.resolve("run/node.conf");
    }

    Path proxyOptions() {
        return root.resolve("run/proxy.options");
    }

    Path tlsKeys() {
        return root.resolve("run/tls-keys.pem");
    }

    Path tlsTrusted() {
        return root.resolve("run/tls-ca.pem");
    }

    LockedFile lock() throws IOException {
        Path run = Files.createDirectories(root.resolve("run"));
        LockedFile lock =
                LockedFile.tryOpen(run.resolve("lock"), Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        if (lock == null) {
            throw new IOException("another 'torc up' is using " + root);
        }
        return lock;
    }

    boolean isInUse() throws IOException {
        Path lock = root.resolve("run/lock");
        if (!Files.isReadable(lock)) {
            return false;
        }
        try (LockedFile free = LockedFile.tryOpen(lock, Set.of(StandardOpenOption.READ))) {
            return free == null;
        }
    }

    Optional<PeerList> peers() throws IOException {
        return read(peersFile(), PEERS_HEADER, PeerList::decode);
    }

    Generation generation() throws IOException {
        return read(generationFile(), GENERATION_HEADER, Generation::decode).orElse(Generation.FIRST);
    }

    private static <T> Optional<T> read(Path file, String header, Function<String, T> decoder) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        List<String> lines =
                TextFile.read(file).utf8().strip().lines().map(String::strip).toList();
        try {
            if (lines.size() != 2 || !lines.getFirst().equals(header)) {
                throw new IllegalArgumentException("unknown format");
            }
            return Optional.of(decoder.apply(lines.getLast()));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged. Delete it to fetch it from the other machines", e);
        }
    }

    void store(PeerList peers, Generation generation) throws IOException {
        if (generation.equals(Generation.FIRST)) {
            Files.deleteIfExists(generationFile());
        } else {
            write(generationFile(), GENERATION_HEADER + "\n" + generation.encode());
        }
        write(peersFile(), PEERS_HEADER + "\n" + peers.encode());
        write(managersFile(), generation.voters(peers).join(Peer::manager));
    }

    /**
     * Deletes a manager's state that belongs to another seat, secret or generation. The other managers restore it, or
     * rebuild it from the nodes.
     *
     * @param owners see {@link Credentials#ownerMarks}
     * @return whether state was deleted
     */
    boolean claimManager(int id, List<String> owners) throws IOException {
        Path mark = manager().resolve("owner");
        boolean isForeign =
                Files.exists(mark) && !owners.contains(Files.readString(mark).strip());
        if (isForeign) {
            dropManager();
        }
        Files.createDirectories(manager());
        write(mark, owners.getFirst());
        Path number = manager().resolve("myid");
        if (Files.exists(number) && !Files.readString(number).strip().equals(Integer.toString(id))) {
            // A sole manager has ID 1, and keeps its state when it returns to its seat.
            Files.deleteIfExists(manager().resolve("identity"));
            Files.delete(number);
        }
        return isForeign;
    }

    /** Renames the state first, because ZooKeeper would not start from a part of it. */
    void dropManager() throws IOException {
        Path dropped = root.resolve("run/dropped-manager");
        if (Files.exists(dropped)) {
            TryPlan.delete(dropped);
        }
        if (Files.exists(manager())) {
            TryPlan.delete(Files.move(manager(), dropped));
        }
    }

    /** Replaces a file that only its owner may read, unless it has this text already. */
    static void write(Path file, String text) throws IOException {
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), bytes)) {
            WholeFile.writePrivate(file, out -> out.write(bytes));
        }
    }
}
