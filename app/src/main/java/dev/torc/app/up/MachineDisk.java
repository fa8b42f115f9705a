package dev.torc.app.up;

import dev.torc.app.up.Greeting.Holdings;
import dev.torc.coordination.LinkProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** The real {@link Disk}: the files below {@code --dir}. */
final class MachineDisk implements Disk {
    private final UpDirectory directory;
    private final Credentials credentials;
    private final PeerEncryption encryption;
    private final StoredData data;
    private final AofConverter converter;
    private final Notices notices;
    private final CountDownLatch stopped;

    /** The caller has locked the directory. */
    MachineDisk(
            UpOptions options,
            UpDirectory directory,
            Credentials credentials,
            PeerEncryption encryption,
            Notices notices,
            CountDownLatch stopped) {
        this.directory = directory;
        this.credentials = credentials;
        this.encryption = encryption;
        this.notices = notices;
        this.stopped = stopped;
        MemoryPlan plan = new MemoryPlan(options);
        data = new StoredData(directory, plan.sizedSettings());
        converter = new AofConverter(plan, directory, notices);
    }

    /** Clears what the previous process has left, and names the files that will not be adopted. */
    void tidyUp() throws IOException {
        Files.deleteIfExists(directory.problems());
        for (Order order : Order.values()) {
            refuse(order, "'torc up' has restarted. Try again");
        }
        if (!isInCluster()) {
            for (Path dump : data.otherDumps()) {
                notices.log("Ignoring " + dump + " because of its name. 'torc restore " + dump
                        + "' loads it into the running cluster.");
            }
            for (Path aof : data.otherAofDirectories()) {
                notices.log("Ignoring the AOF in " + aof + ", because its name is not the node's appenddirname.");
            }
        }
    }

    @Override
    public Holdings holdings() {
        return new Holdings(
                data.identity(),
                credentials.passwordMark(),
                credentials.secretMarks(),
                directory.root().toString(),
                data.sinceMs(),
                encryption.stage());
    }

    @Override
    public Optional<PeerList> peers() throws IOException {
        return directory.peers();
    }

    @Override
    public Generation generation() throws IOException {
        return directory.generation();
    }

    @Override
    public void store(PeerList peers, Generation generation) throws IOException {
        credentials.store(generation.number());
        encryption.settle();
        directory.store(peers, generation);
    }

    @Override
    public boolean isInCluster() {
        return data.isInCluster();
    }

    @Override
    public boolean isStandalone() {
        return data.isStandalone();
    }

    @Override
    public boolean hasManagerState() {
        return Files.exists(directory.manager());
    }

    @Override
    public @Nullable String unusedFiles() {
        return data.unusedFiles();
    }

    @Override
    public @Nullable Adoption prepareAdoption(Peer self, boolean hasSeat) throws IOException, InterruptedException {
        Path file = data.adoptable();
        if (!hasSeat) {
            throw new IOException("only a machine in --peers can adopt " + file + ". Move it to one of them, or away");
        }
        if (LinkProbe.of(self.isLoopback() ? self.host() : "127.0.0.1", self.port()) == LinkProbe.ACCEPTED) {
            throw new IOException("port " + self.port() + " is in use. Stop the server that owns " + file + " first");
        }
        if (!StoredData.isRedisAof(file)) {
            return converter.requireFit(file, file, stopped) ? this::adoptFile : null;
        }
        FileTime written = StoredData.lastChange(file);
        Path dump = converter.convert(file, stopped);
        if (dump == null || !converter.requireFit(dump, file, stopped)) {
            return null;
        }
        if (!StoredData.lastChange(file).equals(written)) {
            throw new IOException(file + " changed during its replay. Stop the server that owns it first");
        }
        return () -> {
            notices.log("The new cluster adopts the data of " + file + ". The original files are now in "
                    + data.adoptReplayed(file, dump) + ".");
            converter.cleanUp();
        };
    }

    private void adoptFile() throws IOException {
        notices.log("The new cluster adopts " + data.adopt() + ", which is now in " + directory.node() + ".");
    }

    @Override
    public Path setAside() throws IOException {
        Files.deleteIfExists(directory.peersFile());
        return data.setAsideAll();
    }

    @Override
    public void dropManagerState() throws IOException {
        directory.dropManager();
    }

    @Override
    public boolean isPending(Order order) {
        return order.isPending(directory);
    }

    @Override
    public void confirm(Order order, String outcome) throws IOException {
        order.confirm(directory, outcome);
    }

    @Override
    public void refuse(Order order, String reason) throws IOException {
        order.refuse(directory, reason);
    }
}
