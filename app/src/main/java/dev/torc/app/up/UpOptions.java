package dev.torc.app.up;

import dev.torc.app.proxy.ProxyNeeds;
import dev.torc.terminal.Problem;
import dev.torc.terminal.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Stack;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code torc up}. A picocli mixin. */
final class UpOptions {
    @Option(
            names = "--peers",
            paramLabel = "HOST",
            parameterConsumer = CommaList.class,
            split = ",",
            description = "the machines that run managers, usually three; the same list on every machine")
    List<String> peers = List.of();

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "a random secret that all machines share (default: ${DEFAULT-VALUE})")
    Path secretFile = Path.of("/etc/torc/secret");

    @Option(names = "--dir", paramLabel = "DIR", description = "data directory (default: ${DEFAULT-VALUE})")
    Path directory = Path.of(UpDirectory.DEFAULT);

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "port for applications; the next five are internal (default: ${DEFAULT-VALUE})")
    int port = Peer.DEFAULT_PORT;

    @Option(
            names = "--admin-port",
            paramLabel = "N",
            description = "HTTP port for health checks and metrics; 0 disables it (default: --port plus 10000)")
    @Nullable Integer adminPort;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "the applications' password (default: derived from the secret, and written to DIR/password)")
    @Nullable Path passwordFile;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description =
                    "a certificate from any CA; turns on TLS for applications. Links between machines always use TLS")
    @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "its private key")
    @Nullable Path key;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "the CA of client certificates, and of machines that run 1.2.0 with TLS")
    @Nullable Path authority;

    @Option(
            names = "--tls-public-cert",
            paramLabel = "FILE",
            description = "another certificate for the applications' port than for the node's (default: --tls-cert)")
    @Nullable Path publicCertificate;

    @Option(names = "--tls-public-key", paramLabel = "FILE", description = "its private key")
    @Nullable Path publicKey;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "memory for all processes together (default: the machine's or container's)")
    double memoryBytes;

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description = "how the others reach this machine (default: detected)")
    @Nullable String address;

    @Option(names = "--replace", paramLabel = "HOST", description = "take over from this dead peer")
    @Nullable String replaced;

    @Option(
            names = "--node",
            paramLabel = "SETTING",
            description = "a redis.conf line for the node, such as 'timeout 300'; repeatable")
    List<String> nodeSettings = List.of();

    @Option(
            names = "--proxy",
            paramLabel = "OPTION",
            description = "an option of 'torc proxy', such as 'memcached-port 11211' or 'sessions false'; repeatable")
    List<String> proxyOptions = List.of();

    @Option(
            names = "--manager",
            paramLabel = "OPTION",
            description = "an option of 'torc manager', such as 'lost-data continue'; repeatable")
    List<String> managerOptions = List.of();

    @Option(
            names = "--local-reads",
            description = "answer reads from this machine's copy, never stale; writes wait for the replicas")
    boolean hasLocalReads;

    @Option(names = "--verbose", description = "print all log lines, not only warnings")
    boolean isVerbose;

    private @Nullable ProxyNeeds proxyNeeds;

    /** Continues a list only across a comma, so that an option without its dashes does not add peers. */
    static final class CommaList implements IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli passes a Stack
        public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
            List<String> items =
                    new ArrayList<>(Objects.requireNonNullElse(option.<List<String>>getValue(), List.of()));
            String last = ",";
            while (!words.isEmpty()
                    && !words.peek().startsWith("-")
                    && (last.endsWith(",") || words.peek().startsWith(","))) {
                last = words.pop();
                items.addAll(List.of(last.split(",", -1)));
            }
            option.setValue(items);
        }
    }

    /** @throws IllegalArgumentException if the options are invalid */
    PeerList check() {
        if (peers.stream().allMatch(String::isBlank)) {
            throw new IllegalArgumentException(
                    "--peers is missing (expected: a list such as a.example,b.example,c.example)");
        }
        if ((certificate == null) != (key == null) || authority != null && key == null) {
            throw new IllegalArgumentException("--tls-cert and --tls-key belong together, and --tls-ca needs both");
        }
        if ((publicCertificate == null) != (publicKey == null) || publicKey != null && !hasTls()) {
            throw new IllegalArgumentException(
                    "--tls-public-cert needs --tls-public-key and --tls-cert. For a single certificate, use --tls-cert");
        }
        if (address() instanceof Peer own && own.port() != port) {
            throw new IllegalArgumentException("--address takes no port; use --port");
        }
        if (adminPort != null
                && (adminPort < 0
                        || adminPort > 65_535
                        || adminPort >= port && adminPort <= port + Peer.INTERNAL_PORTS)) {
            throw new IllegalArgumentException("--admin-port " + adminPort
                    + " (expected: 0 to 65535, and neither --port nor one of the next five)");
        }
        Peer _ = replaced();
        return PeerList.of(peers.stream()
                .filter(peer -> !peer.isBlank())
                .map(peer -> Peer.parse(peer, port))
                .toList());
    }

    /**
     * Evaluates {@code --proxy} only once, because a file that it names may change while the processes run.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    synchronized ProxyNeeds proxyNeeds() {
        if (proxyNeeds == null) {
            try {
                proxyNeeds = ProxyNeeds.of(Configuration.overridden(List.of("--multi-slot"), proxyOptions));
            } catch (IOException | IllegalArgumentException e) {
                throw new IllegalArgumentException("--proxy: " + Problem.of(e), e);
            }
        }
        return proxyNeeds;
    }

    /** Returns this machine's address if an option gives it, or a peer's address is local. */
    Optional<Peer> listedSelf(PeerList list, Predicate<Peer> isLocal) {
        if (address() instanceof Peer given) {
            return Optional.of(given);
        }
        List<Peer> local = list.current().stream()
                .filter(peer -> peer.port() == port && isLocal.test(peer))
                .toList();
        if (local.size() > 1) {
            throw new IllegalArgumentException(
                    "several peers are this machine, " + local + "; choose one with --address");
        }
        return local.stream().findFirst();
    }

    boolean hasOwnAdminPassword() {
        return nodeSettings.stream().anyMatch(line -> line.matches("(?is)\\s*requirepass\\s.*"));
    }

    boolean hasTls() {
        return certificate != null;
    }

    @Nullable Peer address() {
        return address == null ? null : Peer.parse(address, port);
    }

    @Nullable Peer replaced() {
        return replaced == null ? null : Peer.parse(replaced, port);
    }
}
