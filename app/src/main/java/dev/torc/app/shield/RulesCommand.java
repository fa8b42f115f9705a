package dev.torc.app.shield;

import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Json;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that talks to a server, and then prints its rules. */
abstract class RulesCommand extends TerminalCommand {
    @Mixin
    private ServerOptions server = ServerOptions.server().withDatabase();

    @Option(names = "--json", description = "for programs")
    private boolean json;

    @Override
    protected int work() throws IOException {
        try (ShieldedServers servers = new ShieldedServers(server.cluster())) {
            List<SummedRule> rules = run(servers);
            terminal.println(
                    json ? Json.indented(rules.stream().map(SummedRule::json).toList()) : SummedRule.table(rules));
            rules.forEach(rule -> rule.warnings().forEach(this::warn));
            return ExitCode.OK;
        }
    }

    /** Does the command's work, and returns the rules after it. */
    abstract List<SummedRule> run(ShieldedServers servers) throws IOException;

    /** Prints a line to the standard error. */
    final void warn(String message) {
        terminal.fail("warning: " + message);
    }
}
