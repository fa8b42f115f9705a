package dev.torc.app;

import com.sun.net.httpserver.HttpHandler;
import dev.torc.app.console.ServerConsole;
import dev.torc.app.logging.Logging;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.app.process.Signals;
import dev.torc.app.process.SystemdNotice;
import dev.torc.app.process.Version;
import dev.torc.app.warmup.Priorities;
import dev.torc.app.warmup.WarmUp;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.environment.ServerProcess.ShutdownRequest;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.server.MachineMemory;
import dev.torc.server.TorcServer;
import dev.torc.settings.ChoiceSetting;
import dev.torc.settings.CommandLine;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import dev.torc.settings.SettingsException;
import dev.torc.storage.FileNames;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code torc server}: reads settings as redis-server does, and runs the server until it is told to stop. */
@Command(
        name = ServerCommand.NAME,
        description = "Run a server.",
        customSynopsis = "torc server [FILE] [--SETTING VALUE...]...",
        footer = {
            "",
            "FILE is a redis.conf. Options use the same names, and override the file.",
            "Given a memcached.conf or memcached's options, it is a drop-in for memcached.",
            "Examples:",
            "  torc server",
            "  torc server my.conf --port 7000 --maxmemory 2gb",
            "  torc server --save \"\"",
            "  torc server -m 1024 -p 11211",
            "",
            "By default it listens on port 6379, uses up to 75%% of the memory for data, and",
            "then evicts the least used keys (--maxmemory 0 removes the limit).",
            "It journals every write to the current directory, unless you pass --appendonly no",
            "(snapshots only) or --save \"\" (memory only).",
            "docs/settings.md lists all settings.",
            "",
            "Exit code: 0 after SHUTDOWN, SIGTERM or SIGINT; 1 for an invalid setting, if the",
            "server cannot listen, or after a second SIGINT; 3 if the Java heap is exhausted."
        })
final class ServerCommand implements Callable<Integer> {
    static final String NAME = "server";

    private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

    /** Required by picocli, which is only used for this command's help. {@link Main} calls {@link #run} instead. */
    @Override
    public Integer call() {
        return run(List.of());
    }

    /** Runs the server with redis-server's arguments and returns its exit code. */
    static int run(List<String> arguments) {
        if (arguments.size() == 1) {
            switch (arguments.getFirst()) {
                case "--help", "-h" -> {
                    return new picocli.CommandLine(new TorcCommand()).execute("help", NAME);
                }
                case "--version", "-v" -> {
                    return new picocli.CommandLine(new TorcCommand()).execute("--version");
                }
                default -> {}
            }
        }
        int own = arguments.contains(InnerProxy.OPTION) ? arguments.indexOf(InnerProxy.OPTION) : arguments.size();
        InnerProxy proxy = new InnerProxy(arguments.stream().skip(own + 1L).toList());
        CommandLine commandLine = CommandLine.parse(arguments.subList(0, own));
        CommandRegistry commands = CommandGroups.all();
        Settings settings = new Settings(FileNames.value(Path.of("").toAbsolutePath()));
        ServerConfiguration configuration;
        try {
            configuration = ServerConfiguration.read(commandLine, System.in);
            settings.load(
                    configuration.text(), configuration.options(), new IncludedFiles(), commands.table()::hasSpec);
            settings.persistence.journalByDefault();
            MemoryNeed.ofThisProcess(settings).divide(MachineMemory.bytes());
        } catch (SettingsException e) {
            System.err.println(text(e.getMessage()));
            return ExitCode.SOFTWARE;
        } catch (IOException e) {
            String file = String.valueOf(commandLine.file());
            String hint = settings.names().contains(file) ? " (the setting is --" + file + ")" : "";
            System.err.println(IncludedFiles.cannotOpen(file, e) + hint);
            return ExitCode.SOFTWARE;
        }
        return serve(settings, commands, configuration, proxy);
    }

    /** Decodes UTF-8 in messages about settings, whose text has one character for each byte of the file. */
    private static String text(@Nullable String message) {
        return new String(String.valueOf(message).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static int serve(
            Settings settings, CommandRegistry commands, ServerConfiguration configuration, InnerProxy proxy) {
        Path logFile;
        Path pidFile;
        try {
            logFile = inDirectory(settings, settings.server.logFile.value());
            pidFile = inDirectory(settings, settings.server.pidFile.value());
        } catch (IOException e) {
            System.err.println("No place for logfile and pidfile: " + Problem.reason(e));
            return ExitCode.SOFTWARE;
        }
        try {
            if (logFile != null) {
                Logging.toFile(logFile);
            }
        } catch (IOException e) {
            System.err.println("The log file cannot be written: " + Problem.reason(e));
            return ExitCode.SOFTWARE;
        }
        LOG.info(
                "Torc {} is starting, pid {}",
                Version.current(),
                ProcessHandle.current().pid());
        configuration.warnings().forEach(warning -> LOG.warn(text(warning)));
        settings.warnings().forEach(warning -> LOG.warn(text(warning)));
        Logging.setLevel(settings.server.logLevel.choice());
        settings.server.logLevel.onChange(() -> {
            Logging.setLevel(settings.server.logLevel.choice());
            return null;
        });
        String notifySocket = System.getenv("NOTIFY_SOCKET");
        try (SystemdNotice systemd = SystemdNotice.of(settings.server.supervised.choice(), notifySocket);
                PidFile pid = new PidFile(pidFile);
                WarmUp warmUp = new WarmUp(rehearses(settings));
                TorcServer server =
                        new TorcServer(settings, commands, new Around(configuration.file(), pid, warmUp, proxy))) {
            new StartReport(settings, LOG).write();
            proxy.prepare(server);
            int code = run(settings, server, systemd, warmUp);
            return Math.max(code, proxy.exitCode());
        } catch (IOException e) {
            return cannotStart(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.OK;
        }
    }

    private static int run(Settings settings, TorcServer server, @Nullable SystemdNotice systemd, WarmUp warmUp)
            throws InterruptedException {
        AtomicBoolean stopping = new AtomicBoolean();
        Signals.on("HUP", () -> {}); // the server goes on when its terminal is closed, as redis-server does
        stopOn("TERM", settings.server.shutdownOnSigterm, server, stopping);
        stopOn("INT", settings.server.shutdownOnSigint, server, stopping);
        try {
            server.start();
        } catch (IOException e) {
            if (server.isOpen()) { // false if the server was told to stop while it loaded
                return cannotStart(e);
            }
        }
        if (server.isOpen()) {
            LOG.info(
                    "Ready to accept connections on {} - PID: {}",
                    String.join(", ", server.state().process().listeners()),
                    ProcessHandle.current().pid());
            tellReady(systemd);
            warmUp.begin(server.state());
            HeapWatchdog.start();
        }
        server.awaitEnd();
        return ExitCode.OK;
    }

    private static boolean rehearses(Settings settings) {
        // The environment speaks for all servers that a test starts, even for versions that lack the setting.
        if (!settings.server.rehearsal.isOn() || "no".equals(System.getenv("TORC_REHEARSAL"))) {
            return false;
        }
        long memory = MachineMemory.bytes();
        if (memory != 0 && memory < WarmUp.MACHINE_BYTES) {
            LOG.info(
                    "No JIT warm-up (rehearsal): it needs a machine or container of {} MB",
                    WarmUp.MACHINE_BYTES / 1_000_000);
            return false;
        }
        return true;
    }

    private static void tellReady(@Nullable SystemdNotice systemd) {
        try {
            if (systemd != null) {
                systemd.ready();
            }
        } catch (IOException e) {
            LOG.warn("{}", e.getMessage());
        }
    }

    private static int cannotStart(IOException cause) {
        LOG.error("Cannot start: {}", Problem.of(cause));
        return ExitCode.SOFTWARE;
    }

    /**
     * Returns a file that a setting names, relative to {@code dir} as with redis-server. Null if the setting is empty.
     */
    private static @Nullable Path inDirectory(Settings settings, String name) throws IOException {
        if (name.isEmpty()) {
            return null;
        }
        Path directory = FileNames.path(settings.persistence.directory.value());
        return Files.createDirectories(directory).resolve(FileNames.path(name));
    }

    /**
     * Handles SIGTERM and SIGINT like SHUTDOWN: saves, answers what has been read, and exits with 0. If saving fails,
     * the server goes on, as Redis does. A SIGINT during the shutdown exits at once with 1.
     */
    private static void stopOn(String name, ChoiceSetting how, TorcServer server, AtomicBoolean stopping) {
        Signals.on(name, () -> {
            if (!stopping.compareAndSet(false, true)) {
                if (name.equals("INT")) {
                    LOG.warn("Received SIGINT again, stopping immediately");
                    try {
                        server.abandon();
                    } finally {
                        Runtime.getRuntime().halt(ExitCode.SOFTWARE);
                    }
                }
                return;
            }
            LOG.info("Received SIG{}, shutting down", name);
            boolean ends = server.shutdownInTurn(
                    new ShutdownRequest(how.is("save"), how.is("nosave"), how.is("now"), how.is("force")));
            if (!ends) {
                stopping.set(false);
                LOG.warn("SIG{} does not stop the server, for the reason above", name);
            }
        });
    }

    private static final class Around extends ReplicatedServer {
        private final String configFile;
        private final PidFile pidFile;
        private final WarmUp warmUp;
        private final InnerProxy proxy;

        Around(String configFile, PidFile pidFile, WarmUp warmUp, InnerProxy proxy) {
            this.proxy = proxy;
            this.configFile = configFile;
            this.pidFile = pidFile;
            this.warmUp = warmUp;
        }

        @Override
        public String configFile() {
            return configFile;
        }

        @Override
        public HttpHandler adminPages(TorcServer server) {
            return new ServerConsole(server);
        }

        @Override
        public boolean isWarm() {
            return warmUp.isWarm();
        }

        @Override
        public void giveWay(boolean isBackground) {
            Priorities.giveWay(isBackground);
        }

        @Override
        public void beforeLoading() {
            pidFile.write();
            proxy.start();
        }
    }
}
