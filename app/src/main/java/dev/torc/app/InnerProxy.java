package dev.torc.app;

import dev.torc.app.proxy.ProxyCommand;
import dev.torc.server.TorcServer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The proxy that {@code torc up} runs inside its node, with the arguments that follow {@value #OPTION}. */
final class InnerProxy {
    static final String OPTION = "--with-proxy";

    private final List<String> arguments;
    private @Nullable TorcServer server;
    private volatile int exitCode;

    /** @param arguments those of {@code torc proxy}; empty for no proxy */
    InnerProxy(List<String> arguments) {
        this.arguments = arguments;
    }

    void prepare(TorcServer host) {
        server = host;
    }

    /** Starts beside the server's load, so that clients reach the primary meanwhile. A failure stops the server. */
    void start() {
        if (!arguments.isEmpty()) {
            TorcServer host = Objects.requireNonNull(server);
            Thread.ofPlatform().name("torc-proxy").daemon().start(() -> run(host));
        }
    }

    private void run(TorcServer host) {
        ProxyCommand proxy = new ProxyCommand();
        proxy.runInside(host);
        String[] words = Stream.concat(Stream.of("proxy"), arguments.stream()).toArray(String[]::new);
        int code = TorcCommand.execute(TorcCommand.lineOf(proxy), words);
        if (host.isOpen()) {
            exitCode = code;
            host.close();
        }
    }

    int exitCode() {
        return exitCode;
    }
}
