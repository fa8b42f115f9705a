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

/**
 * The files below {@code --dir}.
 *
 * <pre>
 * node/, manager/   their data
 * peers             "torc-peers 1", then the {@link PeerList}
 * password          for applications
 * admin-password    for the nodes' ports and the console
 * run/              the children's configuration, rewritten at every start
 * </pre>
 */
record UpDirectory(Path root) {
    private static final String HEADER = "torc-peers 1";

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

    Path password() {
        return root.resolve("password");
    }

    Path adminPassword() {
        return root.resolve("admin-password");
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

    Optional<PeerList> peers() throws IOException {
        if (Files.notExists(peersFile())) {
            return Optional.empty();
        }
        List<String> lines = TextFile.read(peersFile())
                .utf8()
                .strip()
                .lines()
                .map(String::strip)
                .toList();
        try {
            if (lines.size() != 2 || !lines.getFirst().equals(HEADER)) {
                throw new IllegalArgumentException("unknown format");
            }
            return Optional.of(PeerList.decode(lines.getLast()));
        } catch (IllegalArgumentException e) {
            throw new IOException(peersFile() + " is damaged. Delete it to fetch the list from the other machines", e);
        }
    }

    void store(PeerList peers) throws IOException {
        write(peersFile(), HEADER + "\n" + peers.encode());
        write(managersFile(), peers.join(Peer::manager));
    }

    /**
     * Deletes a manager's state that belongs to another seat or secret. The other managers restore it, or rebuild it
     * from the nodes.
     */
    boolean claimManager(int id, Secret secret) throws IOException {
        Path mark = manager().resolve("owner");
        String owner = secret.sign("manager " + id);
        boolean isForeign =
                Files.exists(mark) && !Files.readString(mark).strip().equals(owner);
        if (isForeign) {
            TryPlan.delete(manager());
        }
        Files.createDirectories(manager());
        write(mark, owner);
        return isForeign;
    }

    /** Replaces a file that only its owner may read, unless it has this text already. */
    static void write(Path file, String text) throws IOException {
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), bytes)) {
            WholeFile.writePrivate(file, out -> out.write(bytes));
        }
    }
}
