package dev.torc.app.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.protocol.client.RespValue;
import dev.torc.terminal.Terminal;
import dev.torc.terminal.TerminalCommand;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code torc script}: runs a file by EVAL. */
@Command(
        name = "script",
        description = "Run a Lua script on a server or cluster.",
        customSynopsis = "torc script FILE [KEY...] [, ARG...] [OPTIONS]",
        footer = {
            "",
            "A lone comma separates keys from arguments. Errors include the line number. Exit code:"
                    + " 0, or 1 on error.",
            "Examples:",
            "  torc script release.lua lock:42 , my-token",
            "  torc script count.lua user:1 user:2 --server 10.0.0.5:6379"
        })
public final class ScriptCommand extends TerminalCommand {
    private static final String COMMA = ",";

    @Parameters(index = "0", paramLabel = "FILE", description = "the Lua file")
    private Path file = Path.of("");

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY , ARG", description = "KEYS, a comma, then ARGV")
    private List<String> words = List.of();

    @Mixin
    private ServerOptions server = ServerOptions.server().withDatabase();

    @Option(
            names = "--no-raw",
            negatable = true,
            fallbackValue = "false",
            description = "print raw replies, without types and quotes (default: unless on a terminal)")
    private @Nullable Boolean raw;

    /** Accepts arguments such as {@code -1}, which look like options. */
    @Spec
    void spec(CommandSpec spec) {
        spec.parser().unmatchedOptionsArePositionalParams(true);
    }

    @Override
    protected int work() throws IOException {
        int comma = words.indexOf(COMMA);
        List<String> keys = comma < 0 ? words : words.subList(0, comma);
        List<String> arguments = comma < 0 ? List.of() : words.subList(comma + 1, words.size());
        check(keys);
        ScriptFile script = ScriptFile.read(file);
        RespValue reply = run(script, keys, arguments);
        if (reply.isError()) {
            terminal.fail(script.explain(reply.text()));
            return ExitCode.SOFTWARE;
        }
        boolean isRaw = raw == null ? !Terminal.isInteractive() : raw;
        terminal.println(isRaw ? ReplyText.raw(reply) : ReplyText.formatted(reply));
        return ExitCode.OK;
    }

    private void check(List<String> keys) {
        for (String key : keys) {
            if (key.startsWith("--")) {
                throw terminal.wrongOption("unknown option '" + key + "'");
            }
            if (key.endsWith(COMMA) || key.startsWith(COMMA)) {
                throw terminal.wrongOption("'" + key + "' (expected: a space on both sides of the comma)");
            }
        }
    }

    private RespValue run(ScriptFile script, List<String> keys, List<String> arguments) throws IOException {
        List<Object> request = new ArrayList<>(List.of("EVAL", script.text(), keys.size()));
        request.addAll(keys);
        request.addAll(arguments);
        Cluster cluster = server.cluster();
        byte[] key = (keys.isEmpty() ? "" : keys.getFirst()).getBytes(UTF_8);
        Node node = keys.isEmpty() && cluster.address().group() == null && cluster.database() == null
                ? cluster.nodes().getFirst()
                : cluster.now().primaryOf(cluster.database(), key);
        try (ClusterClient client = new ClusterClient(cluster, Duration.ZERO)) {
            // Sent only once, since a script may do harm if it runs twice.
            return client.at(node, connection -> connection.attempt(request.toArray()));
        }
    }
}
