package dev.torc.server;

import dev.torc.settings.NetworkSettings;
import dev.torc.settings.Setting;
import dev.torc.settings.Settings;
import dev.torc.settings.TextSetting;
import dev.torc.settings.TlsSettings;
import dev.torc.storage.FileNames;
import dev.torc.transport.AddressUnavailableException;
import dev.torc.transport.BindAddress;
import dev.torc.transport.Endpoint;
import dev.torc.transport.Listener;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsConfig.ClientCertificates;
import dev.torc.transport.TlsConfig.Library;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.Transport;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Binds the addresses of the settings: TCP, TLS and Unix sockets. */
final class ListenSockets {
    private final Settings settings;
    private final @Nullable Path tlsSocket;
    private final Logger log;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private String library = "";

    ListenSockets(Settings settings, @Nullable Path tlsSocket, Logger log) {
        this.settings = settings;
        this.tlsSocket = tlsSocket;
        this.log = log;
    }

    /** Binds plain TCP and the Unix sockets. */
    void listen(Transport transport) throws IOException {
        NetworkSettings network = settings.network;
        listenOnTcp(transport);
        for (TextSetting socket : List.of(network.unixSocket, network.memcachedUnixSocket)) {
            if (!socket.value().isEmpty()) {
                listeners.add(transport.listen(new Endpoint.Unix(
                        FileNames.path(socket.value()),
                        network.unixSocketPermissions.intValue(),
                        network.unixSocketGroup.value(),
                        network.tcpBacklog.intValue(),
                        false)));
            }
        }
    }

    /** Whether there is a port or socket with TLS. */
    boolean needsTls() {
        return tlsSocket != null
                || settings.tls.port.intValue() != 0
                || settings.network.memcachedTlsPort.intValue() != 0;
    }

    /** Binds the TLS ports. */
    void listenTls(Transport transport) throws IOException {
        transport.tls().serve(tls(settings.tls));
        reportLibrary(transport);
        try {
            listenOnTls(transport);
        } catch (IOException e) {
            closeTcp(true);
            throw e;
        }
        if (tlsSocket != null) {
            listeners.add(transport.listen(
                    new Endpoint.Unix(tlsSocket, 0, "", settings.network.tcpBacklog.intValue(), true)));
        }
    }

    private synchronized void reportLibrary(Transport transport) {
        String now = transport.tls().library();
        if (!now.equals(library)) {
            library = now;
            log.info("TLS is served by {}", now);
        }
    }

    /**
     * Checks versions and ciphers for the links to other servers and to the managers, now and at each CONFIG SET.
     * Without a TLS port, only the next link would find a mistake.
     */
    void guardLinks() throws IOException {
        checkLinks();
        Setting.Listener listener = () -> orRefusal(this::checkLinks);
        TlsSettings tls = settings.tls;
        List.of(tls.replication, tls.protocols, tls.ciphers, tls.cipherSuites)
                .forEach(setting -> setting.onChange(listener));
    }

    private void checkLinks() throws IOException {
        if (settings.tls.replication.isOn() || !settings.cluster.tlsKeys.value().isEmpty()) {
            TlsClient.check(policy(settings.tls));
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Returns the reply of CONFIG SET if a step fails, or null. */
    private @Nullable String orRefusal(Step step) {
        try {
            step.run();
            return null;
        } catch (IOException e) {
            log.warn("TLS settings refused: {}", e.toString());
            return "Unable to update TLS configuration. Check server logs.";
        }
    }

    /**
     * Applies changed certificates and TLS settings. CONFIG SET reads the files again, and new connections use them.
     */
    void followTls(Transport transport) {
        TlsSettings tls = settings.tls;
        Setting.Listener listener = () -> orRefusal(() -> {
            transport.tls().serve(tls(tls));
            reportLibrary(transport);
        });
        List.of(
                        tls.certificateFile,
                        tls.keyFile,
                        tls.keyFilePassword,
                        tls.authorityFile,
                        tls.authorityDirectory,
                        tls.clientAuthentication,
                        tls.dhParametersFile,
                        tls.library,
                        tls.protocols,
                        tls.ciphers,
                        tls.cipherSuites)
                .forEach(setting -> setting.onChange(listener));
    }

    /** Binds plain TCP as the settings say now, in place of the old addresses. */
    void listenOnTcp(Transport transport) throws IOException {
        closeTcp(false);
        listenOnAddresses(transport, settings.network.port.intValue(), false);
        listenOnAddresses(transport, settings.network.memcachedPort.intValue(), false);
    }

    /** Binds the TLS ports as the settings say now, in place of the old ones. */
    void listenOnTls(Transport transport) throws IOException {
        closeTcp(true);
        listenOnAddresses(transport, settings.tls.port.intValue(), true);
        listenOnAddresses(transport, settings.network.memcachedTlsPort.intValue(), true);
    }

    private void closeTcp(boolean tls) {
        List<Listener> before = listeners.stream()
                .filter(l -> l.endpoint() instanceof Endpoint.Tcp tcp && tcp.tls() == tls)
                .toList();
        before.forEach(Listener::close);
        listeners.removeAll(before);
    }

    private void listenOnAddresses(Transport transport, int port, boolean tls) throws IOException {
        if (port == 0) {
            return;
        }
        NetworkSettings network = settings.network;
        String failed = "Failed listening on port " + port + (tls ? " (TLS): " : " (TCP): ");
        int bound = 0;
        for (String word : network.bind.value()) {
            BindAddress address = BindAddress.parse(word);
            try {
                listeners.add(transport.listen(new Endpoint.Tcp(
                        address.resolve(), port, network.tcpBacklog.intValue(), network.tcpKeepalive.intValue(), tls)));
                bound++;
            } catch (AddressUnavailableException e) {
                if (!address.optional()) {
                    throw new IOException(failed + e.getMessage(), e);
                }
                log.debug("address {} is not available here, skipped", word);
            } catch (IOException e) {
                throw new IOException(failed + e.getMessage(), e);
            }
        }
        if (bound == 0 && !network.bind.value().isEmpty()) {
            throw new IOException(failed + "none of the addresses in bind is available (expected: at least one)");
        }
    }

    static TlsConfig tls(TlsSettings tls) throws IOException {
        return tls(tls, tls.certificateFile, tls.keyFile, tls.keyFilePassword);
    }

    /** Returns the TLS settings for connections to other servers. */
    static TlsConfig outgoingTls(TlsSettings tls) throws IOException {
        if (tls.authorityFile.value().isEmpty()
                && tls.authorityDirectory.value().isEmpty()) {
            throw new IOException(
                    "tls-ca-cert-file and tls-ca-cert-dir (expected: one of them, to verify the other server)");
        }
        return tls.clientCertificateFile.value().isEmpty()
                ? tls(tls)
                : tls(tls, tls.clientCertificateFile, tls.clientKeyFile, tls.clientKeyFilePassword);
    }

    private static TlsConfig tls(TlsSettings tls, TextSetting certificate, TextSetting key, TextSetting password)
            throws IOException {
        return new TlsConfig(
                FileNames.path(certificate.value()),
                FileNames.path(key.value()),
                passwordOrNull(password.value()),
                pathOrNull(tls.authorityFile.value()),
                pathOrNull(tls.authorityDirectory.value()),
                switch (tls.clientAuthentication.choice()) {
                    case "no" -> ClientCertificates.NO;
                    case "optional" -> ClientCertificates.OPTIONAL;
                    default -> ClientCertificates.YES;
                },
                pathOrNull(tls.dhParametersFile.value()),
                policy(tls),
                library(tls),
                false);
    }

    static Library library(TlsSettings tls) {
        return Library.valueOf(tls.library.choice().toUpperCase(Locale.ROOT));
    }

    static TlsPolicy policy(TlsSettings tls) {
        return new TlsPolicy(tls.protocols.value(), tls.ciphers.value(), tls.cipherSuites.value());
    }

    /** A setting holds one character for each byte. */
    private static @Nullable String passwordOrNull(String bytes) {
        return bytes.isEmpty() ? null : new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static @Nullable Path pathOrNull(String text) throws IOException {
        return text.isEmpty() ? null : FileNames.path(text);
    }

    /** Sets {@code tcp-keepalive} for new connections. */
    void keepAlive(int seconds) {
        listeners.forEach(listener -> listener.keepAlive(seconds));
    }

    boolean isNowhere() {
        return listeners.isEmpty();
    }

    /** Returns the first TCP port that serves Redis's clients; 0 if there is none. */
    int port() {
        int memcached = settings.network.memcachedPort.intValue();
        return listeners.stream()
                .filter(l -> l.endpoint() instanceof Endpoint.Tcp tcp && !tcp.tls() && tcp.port() != memcached)
                .mapToInt(Listener::port)
                .findFirst()
                .orElse(0);
    }

    /** Returns INFO's lines about listeners. */
    List<String> describe() {
        return listeners.stream().map(l -> l.endpoint().toString()).toList();
    }
}
