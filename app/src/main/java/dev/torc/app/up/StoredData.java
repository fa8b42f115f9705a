package dev.torc.app.up;

import dev.torc.persistence.DumpMarks;
import dev.torc.persistence.RedisFiles;
import dev.torc.settings.Settings;
import dev.torc.storage.FileStorage;
import dev.torc.storage.Storage;
import dev.torc.storage.WholeFile;
import dev.torc.topology.MalformedException;
import dev.torc.topology.TopologyFormat;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The data below {@code --dir}: a node's, or what {@code torc server} or Redis has left there. Thread-safe. */
final class StoredData {
    /** A dump this soon after the journal's last write comes from the same run, typically from its shutdown. */
    private static final long SAME_RUN_MS = 60_000;

    private final UpDirectory directory;
    private final Path dump;
    private final Path journal;

    /** Stands for data that no cluster has yet, and conflicts with every other identity. */
    private final ClusterIdentity unique =
            new ClusterIdentity(Set.of(UUID.randomUUID().toString()));

    private byte[] topology = {};
    private ClusterIdentity formed = ClusterIdentity.NONE;

    StoredData(UpDirectory directory, Settings node) {
        this.directory = directory;
        dump = directory.root().resolve(node.persistence.snapshotFile.value());
        journal = directory.root().resolve(node.persistence.journalDirectory.value());
    }

    synchronized ClusterIdentity identity() {
        return isInCluster() ? formed : isStandalone() || Files.exists(adoptionMark()) ? unique : ClusterIdentity.NONE;
    }

    synchronized boolean isInCluster() {
        try {
            byte[] stored = Files.readAllBytes(directory.topology());
            if (!Arrays.equals(stored, topology)) {
                formed = ClusterIdentity.of(TopologyFormat.decode(stored));
                topology = stored;
            }
        } catch (IOException | MalformedException _) {
            // A new node has no such file, and the node reports a damaged one.
        }
        return formed.hasData();
    }

    /** Whether this machine's only data is that of a standalone server. */
    synchronized boolean isStandalone() {
        return !isInCluster() && !leftovers().isEmpty();
    }

    private List<Path> leftovers() {
        // Redis leaves a partial temp-rewriteaof-PID.aof if it crashes during a rewrite.
        Stream<Path> aofs =
                endingIn(".aof").filter(file -> !file.toFile().getName().startsWith("temp-rewriteaof-"));
        return Stream.concat(Stream.of(dump, journal), aofs)
                .filter(Files::exists)
                .toList();
    }

    /** Returns the dumps that are not named as the node's {@code dbfilename}. */
    List<Path> otherDumps() {
        return endingIn(".rdb").filter(file -> !file.equals(dump)).toList();
    }

    /** Returns the multi-part AOFs whose directories are not named as the node's {@code appenddirname}. */
    List<Path> otherAofDirectories() {
        return endingIn("")
                .filter(path -> !path.equals(journal) && contains(path, ".*\\.manifest"))
                .toList();
    }

    private static boolean contains(Path directory, String namePattern) {
        return directory.toFile().list((_, name) -> name.matches(namePattern)) instanceof String[] names
                && names.length > 0;
    }

    private Stream<Path> endingIn(String suffix) {
        return Stream.ofNullable(directory.root().toFile().listFiles((_, name) -> name.endsWith(suffix)))
                .flatMap(Stream::of)
                .map(File::toPath)
                .sorted();
    }

    /** Returns when the node's directory was created, in Unix milliseconds, or 0 if there is none. */
    long sinceMs() {
        try {
            return Files.readAttributes(directory.node(), BasicFileAttributes.class)
                    .creationTime()
                    .toMillis();
        } catch (IOException _) {
            return 0;
        }
    }

    private Path adoptionMark() {
        return directory.node().resolve("adopted");
    }

    /** Returns a warning about files that the cluster does not use, or null. */
    @Nullable String unusedFiles() {
        List<Path> files = leftovers();
        if (files.isEmpty() || !isInCluster()) {
            return null;
        }
        return "This cluster does not use " + files.getLast()
                + ". Move it away. If you want its keys to overwrite the cluster's, first "
                + (files.equals(List.of(dump))
                        ? ""
                        : "start the server that wrote it with 'appendonly yes' on a free port, stop it with SHUTDOWN SAVE, and ")
                + "run 'torc restore " + dump + " --replace'.";
    }

    /**
     * Returns the file or directory with a standalone server's current data.
     *
     * @throws IOException if that is unclear
     */
    Path adoptable() throws IOException {
        Path newest = leftovers().getFirst();
        for (Path other : leftovers()) {
            if (lastChange(other).compareTo(lastChange(newest)) > 0) {
                newest = other;
            }
        }
        for (Path file : leftovers()) {
            if (isRedisAof(file) && (file.equals(newest) || (newest.equals(dump) && wasWrittenDuringDump(file)))) {
                requireOnlyLog(file);
                return file;
            }
        }
        if (Files.exists(dump) && Files.isDirectory(journal) && !isRedisAof(journal)) {
            boolean isEmpty = !contains(journal, "(?!torc\\.lock|dump-).*");
            if (isEmpty || (contains(journal, "begin-.*") && !contains(journal, "base-.*"))) {
                return dump;
            }
            try (Storage files = FileStorage.openShared(journal);
                    Storage root = FileStorage.openShared(directory.root())) {
                DumpMarks marks = new DumpMarks(files, root, dump.toFile().getName());
                if (marks.includesDump()) {
                    return journal;
                } else if (marks.exist()) {
                    throw new IOException(marks.conflict());
                }
            }
        }
        // A dump may be newer than the journal and still lack the writes that arrived while it was saved.
        if (newest.equals(dump) && Files.exists(journal) && !filesIn(journal).isEmpty() && !isRedisAof(journal)) {
            if (lastChange(dump).toMillis() - lastChange(journal).toMillis() > SAME_RUN_MS) {
                throw new IOException(
                        dump + " is newer than " + journal + ", but either may be the current one. Move the"
                                + " dump away if the server ran with 'appendonly yes', and otherwise the journal");
            }
            return journal;
        }
        return newest;
    }

    private void requireOnlyLog(Path aof) throws IOException {
        if (contains(aof, "base-.*\\.rdb")) {
            throw new IOException(aof + " has both Torc's journal and a Redis AOF. Move the outdated files away");
        }
        for (Path other : leftovers()) {
            if (!other.equals(aof) && isRedisAof(other)) {
                throw new IOException(
                        "either " + aof + " or " + other + " may be the current AOF. Move the other away");
            }
        }
    }

    /** A dump has the data from when its save began, whereas its modification time is when that ended. */
    private boolean wasWrittenDuringDump(Path aof) throws IOException {
        try (Storage root = FileStorage.openShared(directory.root())) {
            long startSeconds = DumpMarks.startSeconds(root, dump.toFile().getName());
            return startSeconds != 0 && lastChange(aof).to(TimeUnit.SECONDS) >= startSeconds;
        }
    }

    static boolean isRedisAof(Path path) throws IOException {
        return filesIn(path).stream().anyMatch(file -> RedisFiles.isAppendOnly(file.toString()));
    }

    /** Gives a standalone server's newest data to the node. That step comes last, so a crash repeats the others. */
    synchronized Path adopt() throws IOException {
        Path newest = adoptable();
        prepareNode(newest, newSetAside());
        WholeFile.syncName(Files.move(newest, directory.node().resolve(newest.getFileName())));
        return newest;
    }

    /** Gives the node the dump of a replayed AOF, and returns where the AOF is now. A crash repeats the replay. */
    synchronized Path adoptReplayed(Path aof, Path replayed) throws IOException {
        Path target = newSetAside();
        prepareNode(aof, target);
        WholeFile.syncName(Files.move(replayed, directory.node().resolve(dump.getFileName())));
        return setAside(Stream.of(aof), target);
    }

    private void prepareNode(Path adopted, Path target) throws IOException {
        setAside(
                Stream.concat(leftovers().stream().filter(file -> !file.equals(adopted)), Stream.of(directory.node())),
                target);
        Files.createDirectories(directory.node());
        UpDirectory.write(adoptionMark(), adopted.toString());
    }

    /** Leaves this machine without data, and returns where the files are now. Its processes must have stopped. */
    synchronized Path setAsideAll() throws IOException {
        directory.dropManager();
        Path target = setAside(Stream.concat(leftovers().stream(), Stream.of(directory.node())), newSetAside());
        topology = new byte[0];
        formed = ClusterIdentity.NONE;
        return target;
    }

    private Path newSetAside() {
        return directory.root().resolve("set-aside-" + Instant.now().toEpochMilli());
    }

    private static Path setAside(Stream<Path> files, Path target) throws IOException {
        for (Path file : files.filter(Files::exists).toList()) {
            Files.move(file, Files.createDirectories(target).resolve(file.getFileName()));
        }
        return target;
    }

    static FileTime lastChange(Path path) throws IOException {
        FileTime last = FileTime.fromMillis(0);
        for (Path file : filesIn(path)) {
            last = Collections.max(List.of(last, Files.getLastModifiedTime(file)));
        }
        return last;
    }

    private static List<Path> filesIn(Path path) throws IOException {
        try (Stream<Path> files = Files.walk(path.toRealPath(), 1)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
