package dev.torc.acceptance.failover;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A control group below this process's own, in which the kernel kills programs that exceed a memory limit. */
record MemoryCap(Path group) implements AutoCloseable {
    private static final String CONTROLLER = ":memory:";

    /** Returns nothing without root or version 1 of control groups. Version 2 lets no group with processes delegate. */
    static Optional<MemoryCap> create(String name, long bytes) throws IOException {
        Optional<Path> own = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(CONTROLLER))
                .map(line -> Path.of("/sys/fs/cgroup/memory", line.split(CONTROLLER, 2)[1]))
                .filter(Files::isWritable)
                .findAny();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Path group = Files.createDirectory(own.get().resolve(name));
        Files.writeString(group.resolve("memory.limit_in_bytes"), Long.toString(bytes));
        return Optional.of(new MemoryCap(group));
    }

    /** Returns a command that runs another within the limit. */
    List<String> around(List<String> command) {
        String members = group.resolve("cgroup.procs").toString();
        return Stream.concat(Stream.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", members), command.stream())
                .toList();
    }

    @Override
    public void close() {
        await().ignoreExceptions().until(() -> Files.deleteIfExists(group)); // fails until all processes have exited
    }
}
