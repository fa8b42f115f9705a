package dev.torc.app.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.torc.app.cluster.ConsoleControl;
import dev.torc.console.Console;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.ServerAddress;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.storage.FileNames;
import dev.torc.transport.peer.PeerTlsMode;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The console on a server's admin port. It is created by the first request, so a server whose page nobody opens pays
 * nothing for it.
 */
public final class ServerConsole implements HttpHandler, AutoCloseable {
    private static final Pattern LOOPBACK = Pattern.compile("-?(127\\..*|::1|localhost)");

    private final TorcServer server;
    private @Nullable Console console;

    public ServerConsole(TorcServer server) {
        this.server = server;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        console().handle(exchange);
    }

    private synchronized Console console() throws IOException {
        Console known = console;
        if (known == null) {
            Settings settings = server.state().settings();
            boolean isPlain = settings.network.port.longValue() != 0;
            boolean hasAuthorities = settings.tls.authorityFile.isSet() || settings.tls.authorityDirectory.isSet();
            String host = settings.network.bind.value().stream()
                    .findFirst()
                    .orElse("*")
                    .replaceFirst("^-", "");
            boolean isAny = Set.of("*", "0.0.0.0", "::", "::*").contains(host);
            long port = isPlain ? server.port() : settings.tls.port.longValue();
            known = new Console(new Console.Options(
                    new Cluster(
                            ServerAddress.parse((isAny ? "127.0.0.1" : host) + ":" + port),
                            new NodeAccess(
                                            null,
                                            isPlain
                                                            || !hasAuthorities
                                                                    && server.peers()
                                                                            .hasKey()
                                                    ? null
                                                    : TlsClient.context(server.outgoingTls(), server::tlsPolicy)
                                                            .getSocketFactory())
                                    .with(
                                            isPlain || hasAuthorities
                                                    ? server.peers()
                                                    : server.peers().in(PeerTlsMode.REQUIRE))),
                    new HashSet<>(List.of(
                            settings.network.adminBind.value().toLowerCase(Locale.ROOT),
                            settings.cluster.announceHostname.value().toLowerCase(Locale.ROOT))),
                    false,
                    () -> trusted(settings),
                    "",
                    ConsoleControl::open,
                    FileNames.path(settings.persistence.directory.value())
                            .resolve("backups")
                            .toString()));
            console = known;
        }
        return known;
    }

    /** Other machines get no more here than at the server's own port, where they may need a certificate. */
    static Trusted trusted(Settings settings) {
        boolean isOpen = !settings.network.protectedMode.isOn()
                && settings.network.port.longValue() != 0
                && !settings.network.bind.value().stream().allMatch(LOOPBACK.asMatchPredicate());
        return isOpen ? Trusted.NETWORK : Trusted.THIS_MACHINE;
    }

    @Override
    public synchronized void close() {
        if (console != null) {
            console.close();
        }
    }
}
