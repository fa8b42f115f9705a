package dev.torc.app.up;

import dev.torc.app.aof.ConvertAofCommand;
import dev.torc.app.cluster.TryPlan;
import dev.torc.protocol.text.QuotedWords;
import dev.torc.settings.Setting;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Prepares an adoption in child processes: converts a Redis AOF to a dump, and checks that the data fits. */
record AofConverter(MemoryPlan plan, UpDirectory directory, Notices notices) {
    private static final List<String> NODE_SETTINGS =
            List.of("databases", "proto-max-bulk-len", "aof-load-truncated", "snapshot-skip-unsupported");
    private static final List<String> TRIAL_SETTINGS = List.of(
            "databases",
            "aof-load-truncated",
            "snapshot-skip-unsupported",
            "journal-load-damaged",
            "compression",
            "ssd-*",
            "event-loops",
            "*-max-listpack-*",
            "set-max-intset-entries");
    private static final long POLL_MS = 100;

    /** Returns the dump, or null if {@code torc up} was stopped first. */
    @Nullable Path convert(Path aof, CountDownLatch stopped) throws IOException, InterruptedException {
        notices.log("Replaying the Redis AOF " + aof + ".");
        cleanUp();
        List<String> arguments = new ArrayList<>(List.of(
                ConvertAofCommand.NAME, aof.toString(), workDirectory().toString(), "maxmemory " + plan.replayBytes()));
        plan.sizedSettings().get(NODE_SETTINGS).forEach(pair -> arguments.add(pair.name() + " " + pair.value()));
        int code = run(arguments, stopped);
        if (code == 0) {
            return workDirectory().resolve(ConvertAofCommand.DUMP);
        }
        cleanUp();
        if (stopped.getCount() == 0) {
            return null;
        }
        throw new IOException(
                "cannot adopt " + aof + ", which is unchanged: its replay exited with code " + code
                        + ". Fix the problem above, or start Redis on it with 'appendonly yes', stop that with SHUTDOWN SAVE, and move the AOF away");
    }

    /**
     * Returns whether the node can load a dump or journal without evicting, or false if {@code torc up} was stopped.
     *
     * @param original the file that the data came from
     * @throws IOException if it cannot
     */
    boolean requireFit(Path data, Path original, CountDownLatch stopped) throws IOException, InterruptedException {
        Settings node = plan.sizedSettings();
        if (!node.memory.isLimitDerived() || node.memory.maxMemoryPolicy.is("noeviction")) {
            return true; // the operator has chosen the limit, or nothing is evicted
        }
        Path trial = directory.root().resolve("run/trial-load");
        delete(trial);
        List<String> arguments = new ArrayList<>(List.of(
                TrialLoadCommand.NAME,
                data.toString(),
                trial.toString(),
                "maxmemory-capacity " + node.memory.maxMemory.longValue()));
        node.get(TRIAL_SETTINGS).stream()
                .filter(pair -> node.find(pair.name()) instanceof Setting<?> setting && !setting.isDefault())
                .forEach(pair -> arguments.add(pair.name() + " " + QuotedWords.quote(pair.value())));
        int code = run(arguments, stopped);
        delete(trial);
        if (code == 0 || stopped.getCount() == 0) {
            return code == 0;
        }
        cleanUp();
        throw new IOException("cannot adopt " + original + ", which is unchanged: see the problem above."
                + " --memory sets this machine's memory, and --node 'SETTING VALUE' any setting");
    }

    private int run(List<String> arguments, CountDownLatch stopped) throws IOException, InterruptedException {
        Process process = Services.launcher(arguments).start();
        Thread log =
                Thread.ofVirtual().start(() -> process.inputReader().lines().forEach(notices::log));
        while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
            if (stopped.getCount() == 0) {
                process.toHandle().destroyForcibly();
            }
        }
        log.join();
        return process.exitValue();
    }

    void cleanUp() throws IOException {
        delete(workDirectory());
    }

    private static void delete(Path work) throws IOException {
        if (Files.exists(work)) {
            TryPlan.delete(work);
        }
    }

    private Path workDirectory() {
        return directory.root().resolve("run/aof-replay");
    }
}
