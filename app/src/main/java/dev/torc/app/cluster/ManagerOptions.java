package dev.torc.app.cluster;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.Managers;
import dev.torc.coordination.TlsFiles;
import dev.torc.coordination.ZooKeeperLogin;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.nodes.NodeAccess;
import dev.torc.text.TextFile;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import dev.torc.transport.peer.PeerTlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code torc manager}. A picocli mixin. */
public final class ManagerOptions {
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
            description = "file with the cluster password, which is required beyond loopback; reread on SIGHUP")
    private @Nullable Path passwordFile;

    @Option(
            names = "--require-password",
            description =
                    "require that password on loopback too. While any manager runs 1.2.0, set it on all managers or none")
    private boolean requiresPassword;

    @Option(
            names = "--extra-passwords-file",
            paramLabel = "FILE",
            description = "further passwords to accept during a rotation, one per line")
    private @Nullable Path extraPasswordsFile;

    @Option(names = "--node-password-file", paramLabel = "FILE", description = "file with the nodes' requirepass")
    private @Nullable Path nodePasswordFile;

    @Option(names = "--tls-keys", paramLabel = "FILE", description = "PEM file with this manager's certificate and key")
    private @Nullable Path tlsKeys;

    @Option(names = "--tls-trusted", paramLabel = "FILE", description = "PEM file with the certificates to trust")
    private @Nullable Path tlsTrusted;

    @Option(
            names = "--admin-port",
            paramLabel = "N",
            description = "port for /metrics, /health/live and /health/ready (default: none)")
    int adminPort;

    @Option(
            names = "--admin-bind",
            paramLabel = "ADDRESS",
            description = "address for the admin port (default: ${DEFAULT-VALUE})")
    String adminBind = "127.0.0.1";

    @Mixin
    MachineProblems machine = new MachineProblems();

    private volatile @Nullable String password;

    /** @throws IllegalArgumentException if an option is unknown, or has an invalid value */
    public static ManagerOptions parse(List<String> arguments) {
        ManagerOptions options = new ManagerOptions();
        try {
            new CommandLine(options).setExpandAtFiles(false).parseArgs(arguments.toArray(String[]::new));
            Plan _ = options.plan();
            Timing _ = options.timing();
            return options;
        } catch (CommandLine.ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private Managers managers() throws IOException {
        return Managers.parse(Objects.requireNonNullElse(NodeAccess.firstLine(managersFile), managers));
    }

    void reload(ManagerProcess manager) throws IOException {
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
        boolean hasPassword = own != null && !own.isEmpty();
        boolean isReachable = zookeeper == null && !managers().get(id).isLocal();
        if (!hasPassword && (requiresPassword || isReachable)) {
            throw new IllegalArgumentException(
                    (requiresPassword ? "--require-password" : "a manager that other machines can reach")
                            + " needs --password-file. Create it with 'openssl rand -hex 32', and give the nodes the same cluster-password");
        }
        boolean expectsKey = EnumSet.of(PeerTlsMode.PREFER, PeerTlsMode.REQUIRE).contains(PeerTlsMode.ofProcess());
        if (own != null && hasPassword && (requiresPassword || isReachable || expectsKey)) {
            List<String> accepted = new ArrayList<>(List.of(own));
            if (extraPasswordsFile != null) {
                accepted.addAll(TextFile.passwords(extraPasswordsFile));
            }
            ZooKeeperLogin.require(accepted, requiresPassword);
        }
        password = own;
    }

    ManagerSettings settings() throws IOException {
        Plan plan = plan();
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
                plan,
                timing(),
                () -> password);
    }

    private Plan plan() {
        requireAtLeast("--shards", shards, 1);
        requireAtLeast("--replicas", replicas, 0);
        return new Plan(shards, replicas, nobodyLeft(), !distrustsRefusals);
    }

    private Timing timing() {
        return new SharedSettings(nodeTimeout).timing();
    }

    private static void requireAtLeast(String option, int value, int least) {
        if (value < least) {
            throw new IllegalArgumentException(option + " " + value + " (expected: " + least + " or more)");
        }
    }

    private Plan.NobodyLeft nobodyLeft() {
        return switch (lostData) {
            case "review" -> Plan.NobodyLeft.REVIEW;
            case "continue" -> Plan.NobodyLeft.CONTINUE;
            case "empty" -> Plan.NobodyLeft.CONTINUE_EMPTY;
            default ->
                throw new IllegalArgumentException(
                        "--lost-data " + lostData + " (expected: review, continue or empty)");
        };
    }
}
