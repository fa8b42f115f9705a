package dev.torc.app;

import dev.torc.app.aof.ConvertAofCommand;
import dev.torc.app.cache.CacheCommand;
import dev.torc.app.cluster.ClusterCommand;
import dev.torc.app.console.ConsoleCommand;
import dev.torc.app.follow.FollowTryCommand;
import dev.torc.app.kubernetes.KubernetesCommand;
import dev.torc.app.process.ArgumentFiles;
import dev.torc.app.process.Version;
import dev.torc.app.proxy.ProxyCommand;
import dev.torc.app.regions.RegionsCommand;
import dev.torc.app.script.ScriptCommand;
import dev.torc.app.shield.ShieldCommand;
import dev.torc.app.up.OptionsFile;
import dev.torc.app.up.RecoverCommand;
import dev.torc.app.up.RejoinCommand;
import dev.torc.app.up.TrialLoadCommand;
import dev.torc.app.up.UpCommand;
import dev.torc.backup.BackupCommand;
import dev.torc.backup.RestoreCommand;
import dev.torc.follow.FollowCommand;
import dev.torc.load.BenchCommand;
import dev.torc.plan.PlanCommand;
import dev.torc.prefixes.PrefixesCommand;
import dev.torc.relay.RelayCommand;
import dev.torc.replay.ReplayCommand;
import dev.torc.savings.CompressionCommand;
import dev.torc.sql.SqlCommand;
import dev.torc.store.FormatLevel;
import dev.torc.sync.SyncCommand;
import dev.torc.terminal.CommandGroup;
import dev.torc.terminal.Problem;
import dev.torc.warm.WarmCommand;
import java.io.IOException;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;

/** The root of the command line: lists the commands. */
@Command(
        name = "torc",
        description = "A distributed cache that speaks the Redis protocol.",
        subcommands = {
            ServerCommand.class,
            UpCommand.class,
            ManagerCommand.class,
            ProxyCommand.class,
            BenchCommand.class,
            ReplayCommand.class,
            CheckCommand.class,
            ClusterCommand.class,
            CacheCommand.class,
            ShieldCommand.class,
            CompressionCommand.class,
            PrefixesCommand.class,
            ConsoleCommand.class,
            SqlCommand.class,
            ScriptCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            WarmCommand.class,
            SyncCommand.class,
            FollowCommand.class,
            RelayCommand.class,
            RegionsCommand.class,
            PlanCommand.class,
            KubernetesCommand.class,
            ConvertAofCommand.class,
            TrialLoadCommand.class,
            LauncherCommand.Test.class,
            LauncherCommand.Lint.class,
            LauncherCommand.Package.class,
            LauncherCommand.Train.class,
            CommandLine.HelpCommand.class
        },
        mixinStandardHelpOptions = true,
        versionProvider = TorcCommand.VersionLine.class,
        usageHelpAutoWidth = true)
final class TorcCommand extends CommandGroup {

    /** Returns the parser of all commands. Each of them has {@code --help}. */
    static CommandLine line() {
        CommandLine line = new CommandLine(new TorcCommand());
        // The trial runs a server as this module does, so the follower's module cannot name it.
        Objects.requireNonNull(line.getSubcommands().get("follow")).addSubcommand(new FollowTryCommand());
        // Likewise, 'up' builds on the cluster's commands.
        Objects.requireNonNull(line.getSubcommands().get("cluster"))
                .addSubcommand(new RecoverCommand())
                .addSubcommand(new RejoinCommand());
        addHelp(line);
        CommandIndex.install(line);
        return withErrorHandling(line);
    }

    /** Returns a command line with a single command, which loads no other command's classes. */
    static CommandLine lineOf(Object command) {
        return withErrorHandling(
                new CommandLine(CommandLine.Model.CommandSpec.create().name("torc")).addSubcommand(command));
    }

    private static CommandLine withErrorHandling(CommandLine line) {
        return WrongArguments.explainedBy(line)
                .setExecutionExceptionHandler(new InternalFailure())
                .setExpandAtFiles(false);
    }

    private static void addHelp(CommandLine command) {
        if (command.getCommandSpec().findOption("--help") == null) {
            command.getCommandSpec()
                    .addOption(OptionSpec.builder("--help")
                            .usageHelp(true)
                            .description("print this help")
                            .build());
        }
        command.getSubcommands().values().forEach(TorcCommand::addHelp);
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    static int execute(CommandLine line, String... arguments) {
        for (CommandLine command : line.getSubcommands().values()) {
            if (command.getCommand() instanceof ProxyCommand proxy) {
                proxy.typedAs(arguments);
            }
        }
        try {
            return line.execute(
                    OptionsFile.complete(line, System.getenv(), Main.asMeant(ArgumentFiles.expanded(arguments))));
        } catch (IOException e) {
            line.getErr().println("torc: " + Problem.of(e));
            line.getErr().flush();
            return CommandLine.ExitCode.USAGE;
        }
    }

    /**
     * Returns what {@code --version} prints. Separate from {@link Version}, which the server uses without loading
     * picocli.
     */
    static final class VersionLine implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {
                "torc %s (Java %s, commit %s, format level %s)"
                        .formatted(Version.current(), Runtime.version(), Version.commit(), FormatLevel.CURRENT)
            };
        }
    }
}
