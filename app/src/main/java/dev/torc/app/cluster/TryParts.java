package dev.torc.app.cluster;

import dev.torc.app.process.ChildProcess;
import dev.torc.app.process.Lifeline;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.app.process.Supervisor;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.server.MachineMemory;
import dev.torc.server.TorcServer;
import dev.torc.settings.CommandLine;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The managers and nodes of a {@link TryPlan}, in this process or as {@code torc} processes. */
record TryParts(TryPlan plan, Consumer<String> news) {
    Supervisor.Child manager(int id, boolean inProcess) {
        List<String> arguments = List.of(
                "--id=" + id,
                "--managers=" + plan.managerList(),
                "--dir=" + plan.directory("manager-" + id),
                "--shards=" + plan.shards(),
                "--replicas=" + plan.replicas());
        return inProcess
                ? new HostedManager(ManagerOptions.parse(arguments))
                : process("manager-" + id, "manager", arguments);
    }

    /** A node in this process stays down after SHUTDOWN. */
    Supervisor.Child node(int number, boolean inProcess) {
        Path directory = plan.directory("node-" + number);
        List<String> arguments = new ArrayList<>(List.of(
                "--dir=" + directory,
                "--port=" + plan.port(number),
                "--bind=127.0.0.1",
                "--cluster-managers=" + plan.managers().connectString(),
                "--event-loops=1",
                "--appendonly=yes",
                "--save=",
                "--repl-backlog-size=8mb",
                "--maxmemory-capacity=" + MachineMemory.bytes() / 2 / plan.nodes()));
        arguments.addAll(plan.settings());
        if (inProcess) {
            return _ -> startNode(directory, arguments);
        }
        // All nodes stop together, so none can take over from another.
        arguments.addAll(List.of("--rehearsal=no", "--shutdown-on-sigterm=now"));
        return process("node-" + number, "server", arguments);
    }

    private static Supervisor.Run startNode(Path directory, List<String> arguments) throws IOException {
        CommandRegistry commands = CommandGroups.all();
        Settings settings = new Settings(Files.createDirectories(directory).toString());
        settings.load("", CommandLine.parse(arguments).options(), _ -> "", commands.table()::hasSpec);
        MemoryNeed.ofThisProcess(settings).divide(MachineMemory.bytes());
        TorcServer server = new TorcServer(settings, commands, new ReplicatedServer());
        try {
            server.start();
            return server::close;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    /** Does not use the launcher, which the test library's server lacks. */
    private ChildProcess process(String name, String command, List<String> arguments) {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.startsWith("-Xm") && !option.startsWith("-agentlib"))
                .forEach(line::add);
        line.addAll(List.of("-Xmx96m", "-Xms8m", "-Xss512k", "-XX:TieredStopAtLevel=1"));
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.torc.app.Main", command));
        line.addAll(arguments);
        return new ChildProcess(
                () -> {
                    Files.createDirectories(plan.directory(name));
                    return Lifeline.attach(new ProcessBuilder(line));
                },
                output -> append(plan.directory(name).resolve("torc.log"), output),
                () -> news.accept(name + " is frozen, and will be restarted"));
    }

    private void append(Path log, String line) {
        try {
            Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            news.accept(line + " (not logged: " + Problem.of(e) + ")");
        }
    }
}
