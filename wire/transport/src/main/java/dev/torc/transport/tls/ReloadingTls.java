package dev.torc.transport.tls;

import dev.torc.transport.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TLS context that is made again when its certificate, key or authorities change on the disk. Each new connection
 * asks for it, and at most one a second looks at the files. So it needs no thread, and nobody has to close it.
 *
 * <p>It compares what the paths lead to. A watch on the files would miss Kubernetes, which swaps a link above them.
 */
public final class ReloadingTls<T> {
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTls.class);

    /** Makes a context from the present content of the files. */
    public interface Reader<T> {
        T read() throws IOException;
    }

    private final List<Path> paths;
    private final Reader<T> reader;
    private final LongSupplier clockNanos;
    private final ReentrantLock looking = new ReentrantLock();
    private volatile T current;
    private long lookedNanos;
    private String versionInUse;
    private String versionRefused = "";

    /**
     * @param paths the files that the reader uses, or folders of them
     * @throws IOException if a file is invalid now
     */
    public ReloadingTls(List<Path> paths, Reader<T> reader, LongSupplier clockNanos) throws IOException {
        this.paths = paths;
        this.reader = reader;
        this.clockNanos = clockNanos;
        versionInUse = version();
        current = reader.read();
        lookedNanos = clockNanos.getAsLong();
    }

    /** Returns the context for a new connection. While the files are invalid, that is the last valid one. */
    public T get() {
        if (looking.tryLock()) {
            try {
                if (clockNanos.getAsLong() - lookedNanos >= PAUSE_NANOS) {
                    look();
                    lookedNanos = clockNanos.getAsLong();
                }
            } finally {
                looking.unlock();
            }
        }
        return current;
    }

    /** Returns the context without checking the files, for a thread that must not wait for the disk. */
    T current() {
        return current;
    }

    /** Tries refused files again each time, because mending their permissions does not change their version. */
    private void look() {
        String found = version(); // before the reading, so that the next look sees a change during it
        if (found.equals(versionInUse)) {
            return;
        }
        try {
            current = reader.read();
            versionInUse = found;
            LOG.info("New TLS connections use the changed files: {}", paths);
        } catch (IOException | RuntimeException e) {
            if (!found.equals(versionRefused)) {
                versionRefused = found;
                LOG.warn("Changed TLS files are invalid; keeping the previous ones: {}", e.getMessage());
            }
        }
    }

    /** Returns the files and the folder that settings name. */
    static List<Path> paths(TlsConfig settings) {
        return Stream.of(settings.certificate(), settings.key(), settings.caFile(), settings.caFolder())
                .filter(Objects::nonNull)
                .filter(path -> !path.toString().isEmpty())
                .distinct()
                .toList();
    }

    private String version() {
        return paths.stream().map(path -> version(path, true)).collect(Collectors.joining("\n"));
    }

    private static String version(Path path, boolean entersFolder) {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
            if (found.isDirectory() && entersFolder) {
                try (Stream<Path> files = Files.list(path)) {
                    return files.sorted().map(file -> version(file, false)).collect(Collectors.joining("\n"));
                }
            }
            if (found.isOther()) {
                return "a pipe"; // its time changes while it is read, and a second reading would wait for a writer
            }
            return found.fileKey() + " " + found.lastModifiedTime() + " " + found.size();
        } catch (IOException e) {
            return e.toString();
        }
    }
}
