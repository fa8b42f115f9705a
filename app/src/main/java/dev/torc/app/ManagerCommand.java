package dev.torc.app;

import dev.torc.app.process.Reloader;
import dev.torc.app.process.Signals;
import dev.torc.app.warmup.Priorities;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.Managers;
import dev.torc.coordination.TlsFiles;
import dev.torc.coordination.ZooKeeperLogin;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.nodes.NodeAccess;
import dev.torc.server.admin.AdminServer;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import dev.torc.text.TextFile;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.manager.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "position in the list of managers (default: ${DEFAULT-VALUE})")
    private int id = 1;

    @Option(names = "--managers", paramLabel = "LIST", description = "all managers (default: ${DEFAULT-VALUE})")
    private String managers = "localhost:2181";

    @Option(
            names = "--managers-file",
            paramLabel = "FILE",
            description = "read --managers from this file, and again on SIGHUP")
    private @Nullable Path managersFile;

    @Option(names = "--dir", paramLabel = "DIR", description = "data directory (default: manager-N)")
    private @Nullable Path directory;

    @Option(
            names = "--zookeeper",
            paramLabel = "SERVERS",
            description = "use an external ZooKeeper ensemble: host1:2181,host2:2181")
    private @Nullable String zookeeper;

    @Option(names = "--cluster-name", paramLabel = "NAME", description = "(default: ${DEFAULT-VALUE})")
    private String cluster = "torc";

    @Option(
            names = "--shards",
            paramLabel = "N",
            description = "initial number of shards; change it with torc cluster resize (default: ${DEFAULT-VALUE})")
    private int shards = 3;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "initial replicas per shard; change it with torc cluster resize (default: ${DEFAULT-VALUE})")
    private int replicas = 1;

    @Option(
            names = "--node-timeout",
            paramLabel = "MS",
            description = "initial node timeout; change it with torc cluster node-timeout (default: ${DEFAULT-VALUE})")
    private long nodeTimeout = SharedSettings.DEFAULT_TIMEOUT_MILLIS;

    @Option(
            names = "--lost-data",
            paramLabel = "WHAT",
            description = {
                "what to do if no node has a shard's latest data:",
                "review (wait for one, or for torc cluster continue),",
                "continue (use the latest available data),",
                "empty (start without data). Default: review. Must match on all managers"
            })
    private String lostData = "review";

    @Option(
            names = "--distrust-refusals",
            description = "do not treat a refused connection as proof that a node is dead, because a firewall may"
                    + " answer for it. Failovers then wait for the primary lease")
    private boolean distrustsRefusals;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "file with the password that protects the cluster's state in ZooKeeper; reread on SIGHUP")
    private @Nullable Path passwordFile;

    @Option(
            names = "--require-password",
            description =
                    "reject every connection without that password, including those between managers. Set it on all managers or none")
    private boolean requiresPassword;

    @Option(
            names = "--extra-passwords-file",
            paramLabel = "FILE",
            description = "further passwords that --require-password accepts during a rotation, one per line")
    private @Nullable Path extraPasswordsFile;

    @Option(names = "--node-password-file", paramLabel = "FILE", description = "file with the nodes' requirepass")
    private @Nullable Path nodePasswordFile;

    @Option(names = "--tls-keys", paramLabel = "FILE", description = "PEM file with this manager's certificate and key")
    private @Nullable Path tlsKeys;

    @Option(names = "--tls-trusted", paramLabel = "FILE", description = "PEM file with the certificates to trust")
    private @Nullable Path tlsTrusted;

    @Mixin
    private ManagerMetrics metrics = new ManagerMetrics();

    private volatile @Nullable String password;

    @Override
    protected int work() throws IOException, InterruptedException {
        CountDownLatch stopped = Signals.latch("TERM", "INT");
        Signals.on("HUP", () -> {}); // the manager goes on when its terminal is closed
        Priorities.favourDeciding();
        try (ManagerProcess manager = ManagerProcess.start(UsageException.checking("", this::settings));
                AdminServer _ = metrics.serve(manager, LOG)) {
            Reloader.install(() -> reload(manager), LOG).run(); // a signal during the start was ignored
            LOG.info(
                    "Manager {} of cluster {} runs, pid {}",
                    id,
                    cluster,
                    ProcessHandle.current().pid());
            stopped.await();
            LOG.info("Manager {} stops", id);
            return ExitCode.OK;
        }
    }

    private Managers managers() throws IOException {
        return Managers.parse(Objects.requireNonNullElse(NodeAccess.firstLine(managersFile), managers));
    }

    private synchronized void reload(ManagerProcess manager) throws IOException {
        if (passwordFile != null && Files.isRegularFile(passwordFile)) { // a pipe can be read only once
            readPasswords();
        }
        if (managersFile != null) {
            manager.readdress(managers());
        }
    }

    private void readPasswords() throws IOException {
        String own = NodeAccess.firstLine(passwordFile);
        if (password != null && "".equals(own) && !password.isEmpty()) {
            throw new IOException("no password in " + passwordFile);
        }
        if (requiresPassword) {
            if (own == null) {
                throw new IllegalArgumentException("--require-password needs --password-file");
            }
            List<String> accepted = new ArrayList<>(List.of(own));
            if (extraPasswordsFile != null) {
                accepted.addAll(TextFile.passwords(extraPasswordsFile));
            }
            ZooKeeperLogin.require(accepted);
        }
        password = own;
    }

    private ManagerSettings settings() throws IOException {
        requireAtLeast("--shards", shards, 1);
        requireAtLeast("--replicas", replicas, 0);
        TlsFiles tls = TlsFiles.ofOptions("--", tlsKeys, tlsTrusted);
        readPasswords();
        Managers all = managers();
        all.get(id);
        CoordinationSettings.open(zookeeper == null ? all.connectString() : zookeeper, cluster); // refuses wrong ones
        return new ManagerSettings(
                id,
                all,
                directory == null ? Path.of("manager-" + id) : directory,
                zookeeper,
                cluster,
                NodeAccess.firstLine(nodePasswordFile),
                tls,
                new Plan(shards, replicas, nobodyLeft(), !distrustsRefusals),
                new SharedSettings(nodeTimeout).timing(),
                () -> password);
    }

    private Plan.NobodyLeft nobodyLeft() {
        return switch (lostData) {
            case "review" -> Plan.NobodyLeft.REVIEW;
            case "continue" -> Plan.NobodyLeft.CONTINUE;
            case "empty" -> Plan.NobodyLeft.CONTINUE_EMPTY;
            default -> throw terminal.wrongOption("--lost-data " + lostData + " (expected: review, continue or empty)");
        };
    }
}
