package dev.torc.transport;

import dev.torc.transport.TestCertificates.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** A secret for TLS as the kubelet mounts it: each file is a link through {@code ..data}, which an update swaps. */
public final class MountedSecret {
    private final Path folder;

    /** Mounts one of the {@link TestCertificates}, with an authority. */
    public MountedSecret(Path folder, String name, String authority) throws IOException {
        this.folder = Files.createDirectories(folder);
        update(name, authority);
        for (String file : List.of("tls.crt", "tls.key", "ca.crt")) {
            Files.createSymbolicLink(folder.resolve(file), Path.of("..data", file));
        }
    }

    public void update(String name, String authority) throws IOException {
        Identity identity = TestCertificates.shared().get(name);
        Path next = Files.createTempDirectory(folder, "..");
        Files.copy(identity.certificateFile(), next.resolve("tls.crt"));
        Files.copy(identity.keyFile(), next.resolve("tls.key"));
        Files.copy(TestCertificates.shared().get(authority).certificateFile(), next.resolve("ca.crt"));
        Path link = Files.createSymbolicLink(folder.resolve("..data_tmp"), next.getFileName());
        Files.move(link, folder.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    }

    public Path authority() {
        return folder.resolve("ca.crt");
    }

    /** Returns settings with which both sides show a certificate. */
    public TlsConfig settings() {
        return TlsConfig.ofKeys(folder).withClients(TlsConfig.ClientCertificates.YES, authority());
    }
}
