package dev.torc.replication;

import dev.torc.journal.Epoch;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.storage.FileNames;
import dev.torc.storage.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The file in which a primary stores its replicas. After a restart, they may have data that the primary has lost.
 *
 * <pre>
 * epoch 3 -81985529216486896        number and id
 * replica 10.0.0.2 6379
 * </pre>
 *
 * <p>Not thread-safe.
 */
final class KnownReplicas {
    private static final int MAX = 64;

    /** The address at which a replica listens. */
    record Address(String host, int port) {}

    private final String directory;
    private final String name;
    private Epoch epoch = Epoch.NONE;
    private final Set<Address> addresses = new LinkedHashSet<>();
    private boolean isUnwritten;

    /** @param port port of this server, because servers without a journal may share a directory */
    KnownReplicas(String directory, int port) {
        this.directory = directory;
        this.name = "replicas-" + port;
    }

    private Path file() throws IOException {
        return FileNames.path(directory).resolve(name);
    }

    /** Returns the epoch in which the replicas followed. */
    Epoch epoch() {
        return epoch;
    }

    List<Address> addresses() {
        return new ArrayList<>(addresses);
    }

    /** Reads the file. If it is missing or damaged, no replica is known. */
    void load() {
        try {
            Path file = file();
            if (!Files.exists(file)) {
                return;
            }
            for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
                String[] words = line.split(" ", -1);
                if (words.length == 3 && words[0].equals("epoch")) {
                    epoch = new Epoch(Long.parseLong(words[1]), Long.parseLong(words[2]));
                } else if (words.length == 3 && words[0].equals("replica") && addresses.size() < MAX) {
                    addresses.add(new Address(words[1], Integer.parseInt(words[2])));
                }
            }
        } catch (IOException | NumberFormatException e) {
            addresses.clear();
        }
    }

    /**
     * Stores the replicas that follow in this epoch. Replicas that have left since the epoch began stay in the list.
     * The file is written only after a change, or after a write has failed.
     */
    void update(Epoch now, List<ConnectedReplica> connectedReplicas) throws IOException {
        boolean changed = !now.equals(epoch);
        List<Address> before = addresses();
        if (changed) {
            addresses.clear();
        }
        for (ConnectedReplica replica : connectedReplicas) {
            if (!replica.isCopying() && addresses.size() < MAX) {
                addresses.add(new Address(replica.host(), replica.port()));
            }
        }
        if (addresses.isEmpty()) {
            addresses.addAll(before); // no replica has come yet that knows the new epoch
            return;
        }
        isUnwritten |= changed || addresses.size() != before.size();
        if (isUnwritten) {
            epoch = now;
            write();
            isUnwritten = false;
        }
    }

    private void write() throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("epoch " + epoch.number() + " " + epoch.id());
        for (Address address : addresses) {
            lines.add("replica " + address.host + " " + address.port);
        }
        WholeFile.write(file(), (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Deletes the list, because this server has become a replica. */
    void forget() throws IOException {
        addresses.clear();
        epoch = Epoch.NONE;
        Files.deleteIfExists(file());
    }
}
