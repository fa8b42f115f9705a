package dev.torc.app;

import dev.torc.app.logging.LogProvider;
import dev.torc.app.process.LocalPorts;
import dev.torc.coordination.Managers;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * The manager of the cluster in {@link TrainingFailovers}: one shard with one replica. It has a process of its own,
 * because each start of Torc loads all classes that the training has loaded, and no server needs a manager's.
 *
 * <p>The process ends when its input does, so it never outlives the training.
 */
public final class TrainingManager implements AutoCloseable {
    private final Process process;
    private final String address;

    /** @param folder gets the manager's files */
    TrainingManager(String host, Path folder) throws IOException {
        address = host + ":" + LocalPorts.anyFree();
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx96m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TrainingManager.class.getName(),
                        address + ":" + LocalPorts.anyFree() + ":" + LocalPorts.anyFree(),
                        folder.toString())
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Returns the value of the nodes' {@code cluster-managers}. */
    String address() {
        return address;
    }

    /** Throws if the process has ended by itself. */
    void requireAlive() throws IOException {
        if (!process.isAlive()) {
            throw new IOException("the manager has ended with code " + process.exitValue());
        }
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("while the manager stops");
        }
    }

    /** @param args the manager's address with its three ports, and its folder */
    public static void main(String[] args) throws IOException {
        LogProvider.choose();
        Plan plan = new Plan(1, 1, Plan.NobodyLeft.REVIEW, true);
        try (ManagerProcess _ = ManagerProcess.start(new ManagerSettings(
                1, Managers.parse(args[0]), Path.of(args[1]), null, "torc", null, null, null, plan, Timing.DEFAULT))) {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
        System.exit(0);
    }
}
