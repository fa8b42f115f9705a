package dev.torc.load.wire;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.ServerAddress;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.Problem;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command-line options for the server to measure. A picocli mixin. */
public final class EndpointOptions {
    @Mixin
    private ServerOptions server = ServerOptions.server().withoutSentinel().withDatabase();

    @Option(
            names = {"-s", "--socket"},
            paramLabel = "PATH",
            description = "Unix socket of the server, instead of --server")
    private @Nullable Path socket;

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            converter = Protocol.Converter.class,
            defaultValue = "resp2",
            description = "resp2, resp3 or memcached, whose default port is 11211 (default: ${DEFAULT-VALUE})")
    private Protocol protocol = Protocol.RESP2;

    @Option(names = "--resp3", description = "the same as --protocol resp3")
    private boolean resp3;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "connect and reply timeout (default: ${DEFAULT-VALUE})")
    private int timeoutSeconds = 10;

    /**
     * Returns the server. Of several nodes, that is the first one that answers.
     *
     * @throws UsageException if the options contradict each other
     * @throws IOException if the password file cannot be read, or none of several nodes answers
     */
    public Endpoint endpoint() throws IOException {
        Protocol spoken = resp3 ? Protocol.RESP3 : protocol;
        ServerAddress address = server.address(spoken.defaultPort());
        if (server.isGiven() && socket != null) {
            throw new UsageException("more than one server is named (expected: --server alone)");
        }
        if (spoken == Protocol.MEMCACHED && address.database() != null && address.database() != 0) {
            throw new UsageException("--server names a database (expected: none, for memcached's protocol)");
        }
        SSLContext tls = server.tls(address);
        if (tls != null && socket != null) {
            throw new UsageException("--socket with TLS (expected: --server, or no TLS)");
        }
        NodeAccess access = server.access(address);
        return firstThatAnswers(address.hosts().stream()
                .map(named -> new Endpoint(
                        named.name(),
                        named.port(),
                        socket,
                        tls,
                        spoken,
                        access.user(),
                        spoken == Protocol.MEMCACHED ? null : access.passwordToSend(),
                        address.database(),
                        Duration.ofSeconds(Math.max(1, timeoutSeconds))))
                .toList());
    }

    /** A single server is not asked, since a prediction needs none. */
    private static Endpoint firstThatAnswers(List<Endpoint> nodes) throws IOException {
        if (nodes.size() == 1) {
            return nodes.getFirst();
        }
        List<String> problems = new ArrayList<>();
        for (Endpoint node : nodes) {
            try (Conversation _ = node.converse()) {
                return node;
            } catch (IOException e) {
                problems.add(Problem.of(e));
            }
        }
        throw new IOException(String.join("; ", problems));
    }
}
