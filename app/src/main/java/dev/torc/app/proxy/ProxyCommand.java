package dev.torc.app.proxy;

import dev.torc.app.process.ArgumentFiles;
import dev.torc.app.process.Lifeline;
import dev.torc.app.process.Reloader;
import dev.torc.app.process.Signals;
import dev.torc.app.process.Version;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.TopologySource;
import dev.torc.server.TorcServer;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code torc proxy}: offers one address for many clients and many servers, until it is told to stop. */
@Command(
        name = "proxy",
        description = "Run a proxy that makes a cluster look like one server.",
        footer = {
            "",
            "It tracks the topology, and multiplexes all clients over a few connections per node. Examples:",
            "  torc proxy --cluster-managers host1:2181,host2:2181,host3:2181",
            "  torc proxy --port 7000 --server host1:6379,host2:6379",
            "  torc proxy --pool cache=host1:6379,host2:6379 --hash md5",
            "",
            "SIGTERM drains pending requests. SIGHUP reloads --config without disconnecting clients.",
            "docs/proxy.md explains how commands are routed.",
            "Exit code: 0 after SIGTERM or SIGINT; 1 if it cannot start; 2 for an invalid option."
        })
public final class ProxyCommand extends TerminalCommand {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyCommand.class);

    private static final long DRAIN_MS = 10_000;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "file with one option per line, without dashes: 'port 6379'. The command line overrides it")
    private @Nullable Path config;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "the same as --config FILE; also accepts twemproxy's nutcracker.yml")
    private @Nullable Path file;

    @Mixin
    private ProxyOptions options = new ProxyOptions();

    private String @Nullable [] typed;
    private volatile List<Object> backends = List.of();
    private @Nullable TorcServer node;

    /** Makes the proxy run on a server's event loops, until that server stops. */
    public void runInside(TorcServer server) {
        node = server;
    }

    /** Takes the command line as it was typed, with the names of its files of arguments. */
    public void typedAs(String... arguments) {
        typed = arguments.clone();
    }

    /** Returns the arguments behind the command's name, with the words that their files have now. */
    private List<String> arguments() throws IOException {
        List<String> all = typed == null
                ? command.commandLine().getParseResult().originalArgs()
                : List.of(ArgumentFiles.expanded(typed));
        return all.subList(all.indexOf(command.name()) + 1, all.size());
    }

    @Nullable Path configFile() {
        return file == null ? config : file;
    }

    ProxyOptions options() {
        return options;
    }

    @Override
    protected int work() throws IOException, InterruptedException {
        CountDownLatch stopped = node == null ? Signals.latch("TERM", "INT") : null;
        if (config != null && file != null) {
            throw terminal.wrongOption("--config " + config + " and " + file + " (expected: one file)");
        }
        Path config = configFile();
        // A signal during the start must not be lost, because the files may have changed after they were read.
        CompletableFuture<ProxyServer> started = new CompletableFuture<>();
        Reloader.install(() -> reload(started.join(), config), LOG);
        options = UsageException.checking("", () -> ProxyFile.read(config, arguments()));
        ProxySettings settings = UsageException.checking("", options::settings);
        requirePort("--port", settings.port());
        requirePort("--tls-port", settings.tlsPort());
        requirePort("--memcached-port", settings.memcachedPort());
        Function<Consumer<Placement>, TopologySource> source =
                UsageException.checking("", () -> options.source(settings));
        backends = UsageException.checking("", options::backends);
        try (ProxyServer proxy = new ProxyServer(Version.current(), settings, source, node)) {
            if (node == null) {
                proxy.requireSupportedNodes(settings);
            }
            started.complete(proxy);
            Lifeline.reportOn(proxy);
            LOG.info(
                    "The proxy accepts connections on port {}, pid {}",
                    IntStream.of(proxy.port(), proxy.tlsPort(), proxy.memcachedPort())
                            .filter(port -> port != 0)
                            .findFirst()
                            .orElse(0),
                    ProcessHandle.current().pid());
            if (stopped == null) {
                Objects.requireNonNull(node).awaitEnd(); // it drains the proxy's clients with its own
            } else {
                stopped.await();
                LOG.info("Draining pending requests before stopping");
                proxy.drain(DRAIN_MS);
            }
        }
        return ExitCode.OK;
    }

    /** Lets a negative port pass, which stands for any free one. */
    private void requirePort(String option, int port) {
        requireWithin(option, Math.max(0, port), 0, 65_535);
    }

    /** Reads the configuration file and each {@code @FILE} again. If one has an error, nothing changes. */
    private synchronized void reload(ProxyServer proxy, @Nullable Path config) throws IOException {
        ProxyOptions now = ProxyFile.read(config, arguments());
        ProxySettings settings = now.settings();
        Function<Consumer<Placement>, TopologySource> source = now.source(settings);
        List<Object> next = now.backends();
        proxy.reload(settings, next.equals(backends) ? null : source);
        backends = next;
        LOG.info("Configuration reloaded");
    }
}
