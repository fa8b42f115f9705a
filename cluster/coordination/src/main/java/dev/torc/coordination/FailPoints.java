package dev.torc.coordination;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Paths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Named steps between which a test kills a process. They cost nothing unless the system property
 * {@code torc.failpoints} names a directory.
 *
 * <p>A file there with the name of a step says what happens when this process comes to it: {@code PID TIMES} ends the
 * process of that id, this one or another, as kill -9 does, when the step is reached for so many times. The file is
 * gone before, so it happens once.
 */
public final class FailPoints {
    private static final @Nullable String DIRECTORY = System.getProperty("torc.failpoints");

    /** Exit code for {@link Runtime#halt} that looks like that of kill -9. */
    private static final int KILLED = 137;

    private FailPoints() {}

    /** Notes that this process has reached a step. Any thread may call this. */
    public static void reach(String step) {
        if (DIRECTORY != null) {
            look(Path.of(DIRECTORY, step));
        }
    }

    private static synchronized void look(Path order) {
        if (!Files.exists(order)) {
            return;
        }
        try {
            String text = Files.readString(order);
            int space = text.indexOf(' ');
            long victim = Long.parseLong(text.substring(0, space));
            int times = Integer.parseInt(text.substring(space + 1));
            if (times > 1) {
                Files.writeString(order, victim + " " + (times - 1));
                return;
            }
            Files.delete(order);
            if (victim == ProcessHandle.current().pid()) {
                Runtime.getRuntime().halt(KILLED);
            }
            ProcessHandle.of(victim).ifPresent(process -> {
                process.destroyForcibly();
                process.onExit().join();
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the service with steps around each commit of the topology: {@code topology-commit} before it is sent,
     * {@code topology-sent}, and {@code topology-committed} before anybody hears the outcome.
     */
    public static Coordination around(Coordination service) {
        return DIRECTORY == null ? service : new Steps(service);
    }

    private record Steps(Coordination service) implements Coordination {
        @Override
        public void commit(List<Change> changes, CommitReply reply) {
            if (changes.stream().noneMatch(change -> change.path().equals(Paths.TOPOLOGY))) {
                service.commit(changes, reply);
                return;
            }
            reach("topology-commit");
            service.commit(changes, outcome -> {
                reach("topology-committed");
                reply.committed(outcome);
            });
            reach("topology-sent");
        }

        @Override
        public long connection() {
            return service.connection();
        }

        @Override
        public void read(String path, ReadReply reply) {
            service.read(path, reply);
        }

        @Override
        public void version(String path, VersionReply reply) {
            service.version(path, reply);
        }

        @Override
        public void children(String path, ChildrenReply reply) {
            service.children(path, reply);
        }

        @Override
        public Watch watch(String path, Runnable notice) {
            return service.watch(path, notice);
        }
    }
}
