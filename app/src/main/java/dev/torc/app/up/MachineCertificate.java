package dev.torc.app.up;

import dev.torc.terminal.Problem;
import dev.torc.text.TextFile;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.tls.TlsClient;
import dev.torc.transport.tls.TrialHandshake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Copies the machine's TLS files to where its processes read and reload them, but only if they work for links between
 * machines. Open links would hide a bad renewal until the next failover needs new ones.
 */
final class MachineCertificate {
    private final UpOptions options;
    private final UpDirectory directory;

    /** The content that was copied last. */
    private List<String> installed = List.of();

    MachineCertificate(UpOptions options, UpDirectory directory) {
        this.options = options;
        this.directory = directory;
    }

    /**
     * Installs the files at startup. After a refused renewal, the earlier copies stay in use while they work. Only
     * running peers can object to another CA, because all machines may have been stopped to change it.
     *
     * @param refusingPeer finds a peer that accepts the previous files, but not the new ones
     */
    void install(
            @Nullable String host,
            BiFunction<SSLContext, SSLContext, Optional<Peer>> refusingPeer,
            Consumer<String> log)
            throws IOException {
        try {
            renew(host, true, candidate -> previous().flatMap(previous -> refusingPeer.apply(previous, candidate)));
        } catch (IOException e) {
            if (failure(directory.tlsKeys(), directory.tlsTrusted(), null) != null) {
                throw e;
            }
            log.accept(refusal(e));
        }
    }

    private Optional<SSLContext> previous() {
        try {
            return Optional.of(TlsClient.context(TlsConfig.ofKeys(directory.tlsKeys())
                    .withClients(TlsConfig.ClientCertificates.YES, directory.tlsTrusted())));
        } catch (IOException _) {
            return Optional.empty(); // the first start with TLS
        }
    }

    static String refusal(IOException reason) {
        return "Keeping the previous TLS files: " + Problem.of(reason);
    }

    /**
     * Copies the files if they have changed.
     *
     * @param host this machine's name, if it is known. A renewal must not lose it
     * @param doPeersDecide whether the peers that answer are enough. Otherwise the installed files stand in for the
     *     other machines
     * @param refusingPeer tries the new files on the running peers
     * @throws IOException if the files are refused
     */
    void renew(@Nullable String host, boolean doPeersDecide, Function<SSLContext, Optional<Peer>> refusingPeer)
            throws IOException {
        if (options.certificate == null || options.key == null || options.authority == null) {
            Files.deleteIfExists(directory.tlsKeys());
            return;
        }
        List<String> content = read(options.certificate, options.key, options.authority);
        if (content.equals(installed)) {
            return;
        }
        boolean hadName = host != null && failure(directory.tlsKeys(), directory.tlsTrusted(), host) == null;
        TlsConfig candidate = TlsConfig.of(options.certificate, options.key)
                .withClients(TlsConfig.ClientCertificates.YES, options.authority);
        String failure = TrialHandshake.failure(candidate, hadName ? host : null);
        if (failure != null) {
            throw new IOException(options.certificate + " does not work between the machines: " + failure
                    + ". It must be signed by --tls-ca, name this machine, and allow server and client authentication."
                    + " Pass a public CA's certificate as --tls-public-cert");
        }
        if (!doPeersDecide && !trustEachOther(options.certificate, options.key, options.authority)) {
            throw distrust("the running machines");
        }
        if (refusingPeer.apply(TlsClient.context(candidate)).orElse(null) instanceof Peer peer) {
            throw distrust(peer.toString());
        }
        if (!content.equals(read(options.certificate, options.key, options.authority))) {
            throw new IOException("the TLS files changed while they were checked");
        }
        UpDirectory.write(directory.tlsKeys(), content.getFirst());
        UpDirectory.write(directory.tlsTrusted(), content.getLast());
        installed = content;
    }

    private static IOException distrust(String others) {
        return new IOException("the new files and " + others + " do not trust each other. To change the CA, add the"
                + " new one to --tls-ca everywhere, then renew the certificates, and then remove the old one");
    }

    /** Compares new files with the installed ones, which stand in for the peers' unless they have expired. */
    private boolean trustEachOther(Path certificate, Path key, Path authority) {
        TlsConfig asPeersSeeIt =
                TlsConfig.of(certificate, key).withClients(TlsConfig.ClientCertificates.YES, directory.tlsTrusted());
        return TrialHandshake.failure(asPeersSeeIt, null) == null
                        && failure(directory.tlsKeys(), authority, null) == null
                || failure(directory.tlsKeys(), directory.tlsTrusted(), null) != null;
    }

    private static List<String> read(Path certificate, Path key, Path authority) throws IOException {
        return List.of(
                TextFile.read(certificate).utf8() + "\n" + TextFile.read(key).utf8(),
                TextFile.read(authority).utf8());
    }

    private static @Nullable String failure(Path keys, Path trusted, @Nullable String host) {
        return TrialHandshake.failure(
                TlsConfig.ofKeys(keys).withClients(TlsConfig.ClientCertificates.YES, trusted), host);
    }
}
