package dev.torc.app;

import dev.torc.app.cluster.HostedManager;
import dev.torc.app.cluster.ManagerOptions;
import dev.torc.app.process.Reloader;
import dev.torc.app.process.Signals;
import dev.torc.app.process.Supervisor;
import dev.torc.app.warmup.Priorities;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** {@code torc manager}: runs one of a cluster's managers until it is told to stop. */
@Command(
        name = "manager",
        description = "Run a cluster manager. Use three to survive the loss of one.",
        footer = {
            "",
            "Give all managers the same list in the same order; --id is this manager's position in"
                    + " it. Managers also use the",
            "ports 1000 and 2000 above the given one, unless you write host:port:port:port. Example:",
            "  torc manager --id 1 --managers host1:2181,host2:2181,host3:2181 --dir /var/lib/torc-manager",
            "",
            "Without a password file anyone who reaches these ports can change the cluster.",
            "Exit code: 0 after SIGTERM or SIGINT; 1 if it cannot start; 2 for an invalid option."
        })
final class ManagerCommand extends TerminalCommand {
    private static final Logger LOG = LoggerFactory.getLogger(ManagerCommand.class);

    @Mixin
    private ManagerOptions options = new ManagerOptions();

    @Override
    protected int work() throws IOException, InterruptedException {
        CountDownLatch stopped = Signals.latch("TERM", "INT");
        Signals.on("HUP", () -> {}); // the manager goes on when its terminal is closed
        Priorities.favourDeciding();
        HostedManager manager = new HostedManager(options);
        try (Supervisor.Run _ = manager.start(_ -> Runtime.getRuntime().halt(ExitCode.SOFTWARE))) {
            Reloader.install(manager::reload, LOG).run(); // a signal during the start was ignored
            stopped.await();
            return ExitCode.OK;
        }
    }
}
