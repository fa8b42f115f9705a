package dev.torc.app.cluster;

import dev.torc.app.process.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a running {@code torc cluster try} among this machine's processes. */
public final class RunningTrials {
    private static final Pattern TRIAL =
            Pattern.compile("java .*(?:torc\\.jar|dev\\.torc\\.app\\.Main) cluster try\\b(?:.* --port[ =](\\d{1,5}))?");

    private RunningTrials() {}

    /** Returns a plan with the trial's ports. */
    public static Optional<TryPlan> find() {
        return ProcessHandle.allProcesses()
                .map(process -> TRIAL.matcher(process.info().commandLine().orElse("")))
                .filter(Matcher::find)
                .map(line -> line.group(1) == null ? TryCommand.DEFAULT_PORT : Integer.parseInt(line.group(1)))
                .filter(RunningTrials::isTaken) // a trial in a container has its own ports
                .map(port -> new TryPlan(1, 0, 1, port, Path.of(""), List.of()))
                .findFirst();
    }

    private static boolean isTaken(int port) {
        try {
            LocalPorts.requireFree(port);
            return false;
        } catch (IOException _) {
            return true;
        }
    }
}
