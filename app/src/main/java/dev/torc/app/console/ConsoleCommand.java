package dev.torc.app.console;

import dev.torc.app.cluster.ConsoleControl;
import dev.torc.app.process.Signals;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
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
            "Users log in with their names at the servers, and may do what the servers let them do. Examples:",
            "  torc console --nodes localhost:7000",
            "  torc console --nodes 10.0.0.1:6379,10.0.0.2:6379 --environment production --read-only",
            "docs/console.md has the API."
        })
public final class ConsoleCommand implements Callable<Integer> {
    @Option(
            names = "--nodes",
            paramLabel = "LIST",
            split = ",",
            description = "a server, a proxy, or any nodes of a cluster, HOST:PORT,... (default: ${DEFAULT-VALUE})")
    private List<String> nodes = List.of("127.0.0.1:6379");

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

    @Option(names = "--user", paramLabel = "NAME", description = "as whom the console itself watches the nodes")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "its first line is that user's password (default: REDISCLI_AUTH, or who logs in first)")
    private @Nullable Path password;

    @Option(
            names = "--tls-trusted",
            paramLabel = "FILE",
            description = "reach the nodes by TLS; this PEM file has the certificates to know them by")
    private @Nullable Path trusted;

    @Option(
            names = "--tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a certificate and its key, if the nodes want one")
    private @Nullable Path keys;

    @Mixin
    private Terminal terminal = new Terminal();

    @Override
    public Integer call() throws InterruptedException {
        CountDownLatch end = new CountDownLatch(1);
        Signals.on("INT", end::countDown);
        Signals.on("TERM", end::countDown);
        if (port < 0 || port > 65_535) {
            throw terminal.wrongOption("--port " + port + " (expected: 0 to 65535)");
        }
        try (ConsoleServer server = new ConsoleServer(bind, port, console())) {
            String shown = bind.equals("0.0.0.0") || bind.equals("127.0.0.1") ? "localhost" : bind;
            terminal.out().println("The console is at http://" + shown + ":" + server.port() + "/. Ctrl-C ends it.");
            terminal.out().flush();
            end.await();
            return ExitCode.OK;
        } catch (IOException e) {
            terminal.fail(e);
            return ExitCode.SOFTWARE;
        }
    }

    private Console console() throws IOException {
        NodeAccess access = NodeAccess.of(password, keys, trusted);
        String secret = password == null ? System.getenv("REDISCLI_AUTH") : access.password();
        Set<String> names = new HashSet<>();
        hosts.forEach(host -> names.add(host.toLowerCase(Locale.ROOT)));
        names.add(bind.toLowerCase(Locale.ROOT));
        Trusted who = trustsNetwork ? Trusted.NETWORK : hosts.isEmpty() ? Trusted.THIS_MACHINE : Trusted.NOBODY;
        try {
            return new Console(new Console.Options(
                    nodes,
                    new NodeAccess(secret, access.tls(), user),
                    names,
                    isReadOnly,
                    () -> who,
                    environment,
                    ConsoleControl::open,
                    backups));
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption("--nodes " + e.getMessage());
        }
    }
}
