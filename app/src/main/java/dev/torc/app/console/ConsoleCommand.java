package dev.torc.app.console;

import dev.torc.app.cluster.ConsoleControl;
import dev.torc.app.process.Signals;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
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
        description = "Open a page that shows a server, a cluster or a proxy, with an HTTP API.",
        footer = {
            "",
            "Users log in with their names at the servers, and may do what the servers let them do. The console itself",
            "watches the nodes as --user, or without a password as the first user who logs in and may. Examples:",
            "  torc console --server localhost:7000",
            "  torc console --server 10.0.0.1:6379,10.0.0.2:6379 --environment production --read-only",
            "docs/console.md has the API."
        })
public final class ConsoleCommand extends TerminalCommand {
    @Option(names = "--port", paramLabel = "N", description = "of the page; 0: a free one (default: ${DEFAULT-VALUE})")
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
            description =
                    "a name by which browsers reach this page, such as cache.example.com; then the servers need a password")
    private List<String> hosts = List.of();

    @Option(
            names = "--environment",
            paramLabel = "NAME",
            description = "shown on the page: 'production' has a warning colour")
    private String environment = "";

    @Option(names = "--read-only", description = "nobody can change anything here, whoever logs in")
    private boolean isReadOnly;

    @Option(names = "--trust-network", description = "other machines need no password either, if the servers have none")
    private boolean trustsNetwork;

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "where the page puts backups: a folder, or s3://BUCKET/FOLDER (default: ${DEFAULT-VALUE})")
    private String backups = "torc-backups";

    @Mixin
    private ServerOptions nodes = ServerOptions.server().alias("--nodes").withoutSentinel();

    @Override
    protected int work() throws IOException, InterruptedException {
        CountDownLatch end = Signals.latch("INT", "TERM");
        requireWithin("--port", port, 0, 65_535);
        try (ConsoleServer server = new ConsoleServer(bind, port, console())) {
            String shown = bind.equals("0.0.0.0") || bind.equals("127.0.0.1") ? "localhost" : bind;
            terminal.println("The console is at http://" + shown + ":" + server.port() + "/. Ctrl-C ends it.");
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
        Console console = new Console(new Console.Options(
                nodes.cluster(), names, isReadOnly, () -> who, environment, ConsoleControl::open, backups));
        console.watchFromNow();
        return console;
    }
}
