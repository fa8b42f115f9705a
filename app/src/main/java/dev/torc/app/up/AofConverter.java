package dev.torc.app.up;

import dev.torc.app.aof.ConvertAofCommand;
import dev.torc.app.cluster.TryPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Converts a Redis AOF to a dump in a child process. */
record AofConverter(MemoryPlan plan, UpDirectory directory, Notices notices) {
    private static final List<String> NODE_SETTINGS =
            List.of("databases", "proto-max-bulk-len", "aof-load-truncated", "snapshot-skip-unsupported");
    private static final long POLL_MS = 100;

    /** Returns the dump, or null if {@code torc up} was stopped first. */
    @Nullable Path convert(Path aof, CountDownLatch stopped) throws IOException, InterruptedException {
        notices.log("Replaying the Redis AOF " + aof + ".");
        cleanUp();
        List<String> arguments = new ArrayList<>(List.of(
                ConvertAofCommand.NAME, aof.toString(), workDirectory().toString(), "maxmemory " + plan.replayBytes()));
        plan.sizedSettings().get(NODE_SETTINGS).forEach(pair -> arguments.add(pair.name() + " " + pair.value()));
        Process process = Service.launcher(arguments).start();
        Thread log =
                Thread.ofVirtual().start(() -> process.inputReader().lines().forEach(notices::log));
        while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
            if (stopped.getCount() == 0) {
                process.toHandle().destroyForcibly();
            }
        }
        log.join();
        if (process.exitValue() == 0) {
            return workDirectory().resolve(ConvertAofCommand.DUMP);
        }
        cleanUp();
        if (stopped.getCount() == 0) {
            return null;
        }
        throw new IOException(
                "cannot adopt " + aof + ", which is unchanged: its replay exited with code " + process.exitValue()
                        + ". Fix the problem above, or start Redis on it with 'appendonly yes', stop that with SHUTDOWN SAVE, and move the AOF away");
    }

    void cleanUp() throws IOException {
        if (Files.exists(workDirectory())) {
            TryPlan.delete(workDirectory());
        }
    }

    private Path workDirectory() {
        return directory.root().resolve("run/aof-replay");
    }
}
