package dev.torc.app.up;

import dev.torc.app.cluster.ManagerOptions;
import dev.torc.app.logging.Logging;
import dev.torc.app.process.Signals;
import dev.torc.coordination.TlsFiles;
import dev.torc.filelock.LockedFile;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** {@code torc up}. */
@Command(
        name = "up",
        description = "Run one machine of a highly available cache.",
        sortOptions = false,
        footer = {
            "",
            "Run the same command on three machines, then connect any Redis client to port 6379 on any of them:",
            "  torc up --peers a.example,b.example,c.example --secret-file /etc/torc/secret --dir /var/lib/torc",
            "",
            "Without --peers, the options come from " + OptionsFile.DEFAULT + ", or from --config FILE.",
            "Exit code: 0 after SIGTERM or SIGINT; 1 if it cannot start; 2 for an invalid option."
        })
public final class UpCommand extends TerminalCommand {
    @Mixin
    private UpOptions options = new UpOptions();

    @Override
    protected int work() throws IOException, InterruptedException {
        CountDownLatch stopped = Signals.latch("TERM", "INT");
        Signals.on("HUP", () -> {});
        // Only the manager logs. The command's own messages report the supervisor's problems.
        Logging.divert(line -> terminal.println("[" + Part.MANAGER + "] " + line), options.isVerbose);
        if (!options.isVerbose) {
            terminal.out().flush(); // binds the terminal to the real stream
            System.setOut(new PrintStream(OutputStream.nullOutputStream())); // ZooKeeper lists the files that it purges
        }
        UsageException.checking("", options::check);
        UsageException.checking(
                "--manager: ", () -> ManagerOptions.parse(Configuration.overridden(List.of(), options.managerOptions)));
        UpDirectory directory = new UpDirectory(options.directory);
        try (LockedFile _ = directory.lock()) {
            run(directory, stopped);
            return ExitCode.OK;
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption(String.valueOf(e.getMessage()));
        } finally {
            Logging.close();
        }
    }

    /** Gives a {@link Machine} the real disk, network and processes, and runs it until a signal arrives. */
    private void run(UpDirectory directory, CountDownLatch stopped) throws IOException, InterruptedException {
        Notices notices = new Notices(directory, terminal::println);
        Credentials credentials = new Credentials(options, directory);
        PeerEncryption encryption = new PeerEncryption(directory, System::nanoTime);
        MachineDisk disk = new MachineDisk(options, directory, credentials, encryption, notices, stopped);
        Membership membership =
                Membership.restore(disk, options.check(), UUID.randomUUID().toString(), System::currentTimeMillis);
        Optional<Peer> self = options.listedSelf(membership.peers(), Peer::isThisMachine);
        TlsFiles tls = UpgradeCertificates.install(options, directory, encryption);
        disk.tidyUp();
        explainOptions(directory, notices);

        Peer likely =
                self.orElse(new Peer(membership.peers().current().getFirst().host(), options.port));
        InetAddress bind = likely.isLoopback() ? InetAddress.getByName(likely.host()) : null;
        try (GreetingPort port = new GreetingPort(
                        new InetSocketAddress(bind, likely.greetingPort()), credentials, encryption, tls);
                HealthPort health =
                        new HealthPort(options, bind == null ? "0.0.0.0" : likely.host(), credentials, notices)) {
            port.serve(membership::hear);
            PeerWatch watch = new PeerWatch(port, membership, notices, System::nanoTime);
            MachineProcesses.Links links = new MachineProcesses.Links(watch, encryption, tls);
            Processes processes = new MachineProcesses(options, directory, credentials, links, health, notices);
            Machine machine = new Machine(options, membership, disk, watch, processes, notices);
            try {
                long pauseMs = 0;
                while (!stopped.await(pauseMs, TimeUnit.MILLISECONDS)) {
                    pauseMs = machine.step();
                }
                machine.handOver();
            } finally {
                machine.stop();
            }
        }
    }

    private void explainOptions(UpDirectory directory, Notices notices) {
        if (options.directory.startsWith("~")) {
            notices.log("Warning: only a shell expands '~', so the data is in " + directory.root() + ".");
        }
        if (!options.proxyNeeds().hostsSessions()) {
            notices.log(
                    "Because of --proxy, the proxy runs as a separate process, and its clients share connections instead of having sessions.");
        }
    }
}
