package dev.torc.app.console;

import dev.torc.app.cluster.ConsoleControl;
import dev.torc.app.cluster.MachineProblems;
import dev.torc.app.process.Signals;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc console}: serves the page and its API until it is stopped. */
@Command(
        name = "console",
        description = "Serve the web console and HTTP API.",
        footer = {
            "",
            "Users log in with their server credentials, and have the same permissions. The console"
                    + " polls the nodes",
            "as --user or, without a password, as the logged-in user with most permissions. Examples:",
            "  torc console --server localhost:7000",
            "  torc console --server 10.0.0.1:6379,10.0.0.2:6379 --environment production --read-only",
            "docs/console.md has the API."
        })
public final class ConsoleCommand extends TerminalCommand {
    @Option(
            names = "--port",
            paramLabel = "N",
            description = "HTTP port; 0 picks a free one (default: ${DEFAULT-VALUE})")
    private int port = 8080;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "0.0.0.0 lets other machines connect (default: ${DEFAULT-VALUE})")
    private String bind = "127.0.0.1";

    @Option(
            names = "--host",
            paramLabel = "NAME",
            split = ",",
            description = "a public host name, such as cache.example.com; the servers must then have a password")
    private List<String> hosts = List.of();

    @Option(
            names = "--environment",
            paramLabel = "NAME",
            description = "a label for the page; 'production' is highlighted")
    private String environment = "";

    @Option(names = "--read-only", description = "block all changes, for every user")
    private boolean isReadOnly;

    @Option(names = "--trust-network", description = "admit remote visitors even if the servers have no password")
    private boolean trustsNetwork;

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "backup destination: a directory or s3://BUCKET/FOLDER (default: ${DEFAULT-VALUE})")
    private String backups = "torc-backups";

    @Mixin
    private ServerOptions nodes = ServerOptions.server().withoutSentinel();

    @Mixin
    private MachineProblems machine = new MachineProblems();

    @Override
    protected int work() throws IOException, InterruptedException {
        CountDownLatch end = Signals.latch("INT", "TERM");
        requireWithin("--port", port, 0, 65_535);
        try (ConsoleServer server = new ConsoleServer(bind, port, console())) {
            String shown = bind.equals("0.0.0.0") || bind.equals("127.0.0.1") ? "localhost" : bind;
            terminal.println("The console is at http://" + shown + ":" + server.port() + "/. Ctrl-C stops it.");
            end.await();
            return ExitCode.OK;
        }
    }

    private Console console() throws IOException {
        Set<String> names = new HashSet<>();
        hosts.forEach(host -> names.add(host.toLowerCase(Locale.ROOT)));
        names.add(bind.toLowerCase(Locale.ROOT));
        // With --host there may be a reverse proxy on this machine, and it need not send any header that shows it.
        Trusted who = trustsNetwork ? Trusted.NETWORK : hosts.isEmpty() ? Trusted.THIS_MACHINE : Trusted.NOBODY;
        Cluster cluster = nodes.cluster();
        Console console = new Console(new Console.Options(
                cluster,
                names,
                isReadOnly,
                () -> who,
                environment,
                (settings, access) -> ConsoleControl.open(settings, access, machine),
                backups,
                List.of(nodes.loginArguments()),
                () -> nodes.reread(cluster.access())));
        console.watchFromNow();
        return console;
    }
}
