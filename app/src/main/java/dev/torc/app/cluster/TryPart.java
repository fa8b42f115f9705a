package dev.torc.app.cluster;

import dev.torc.app.process.ReplicatedServer;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.server.MachineMemory;
import dev.torc.server.TorcServer;
import dev.torc.settings.CommandLine;
import dev.torc.settings.Settings;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** One manager or node of a {@link TryPlan}, in this process. */
interface TryPart extends AutoCloseable {
    @Override
    void close();

    /** Waits until somebody ends the part by SHUTDOWN. */
    default void awaitEnd() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    /**
     * Starts a part.
     *
     * @param name one of {@link TryPlan#parts}
     * @throws IOException if a port or a directory cannot be used; the message says which and why
     */
    static TryPart start(TryPlan plan, String name) throws IOException {
        int number = Integer.parseInt(name.substring(name.indexOf('-') + 1));
        return name.startsWith("manager") ? manager(plan, number) : node(plan, number);
    }

    private static TryPart manager(TryPlan plan, int id) throws IOException {
        return ManagerProcess.start(new ManagerSettings(
                id,
                plan.managers(),
                plan.directory("manager-" + id),
                null,
                TryPlan.CLUSTER,
                null,
                null,
                null,
                new Plan(plan.shards(), plan.replicas(), Plan.NobodyLeft.REVIEW, true),
                Timing.DEFAULT))::close;
    }

    private static TryPart node(TryPlan plan, int number) throws IOException {
        Path directory = Files.createDirectories(plan.directory("node-" + number));
        CommandRegistry commands = CommandGroups.all();
        Settings settings = new Settings(directory.toString());
        String lines = """
                port %s
                bind 127.0.0.1
                cluster-managers %s
                cluster-name %s
                event-loops 1
                appendonly yes
                save ""
                repl-backlog-size 8mb
                """.formatted(plan.port(number), plan.managers().connectString(), TryPlan.CLUSTER);
        settings.load(lines, CommandLine.parse(plan.settings()).options(), path -> "", commands.table()::hasSpec);
        settings.memory.limitByDefault(MachineMemory.bytes() / 2 / plan.nodes());
        TorcServer server = new TorcServer(settings, commands, new ReplicatedServer());
        try {
            server.start();
            return new TryPart() {
                @Override
                public void close() {
                    server.close();
                }

                @Override
                public void awaitEnd() throws InterruptedException {
                    server.awaitEnd();
                }
            };
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }
}
