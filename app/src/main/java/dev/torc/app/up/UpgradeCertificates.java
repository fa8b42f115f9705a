package dev.torc.app.up;

import dev.torc.coordination.TlsFiles;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/**
 * The certificates with which 1.2.0 protects the links between machines, if it has TLS. A machine uses them beside the
 * cluster's key, if it starts before the upgrade has ended.
 */
final class UpgradeCertificates {
    private UpgradeCertificates() {}

    /** Copies the files to where the manager and the tools read them. Returns null if they are not needed. */
    static @Nullable TlsFiles install(UpOptions options, UpDirectory directory, PeerEncryption encryption)
            throws IOException {
        if (options.certificate == null
                || options.key == null
                || options.authority == null
                || encryption.isRequired()) {
            Files.deleteIfExists(directory.tlsKeys());
            Files.deleteIfExists(directory.tlsTrusted());
            return null;
        }
        UpDirectory.write(
                directory.tlsKeys(),
                TextFile.read(options.certificate).utf8() + "\n"
                        + TextFile.read(options.key).utf8());
        UpDirectory.write(
                directory.tlsTrusted(), TextFile.read(options.authority).utf8());
        return TlsFiles.ofOptions("--", directory.tlsKeys(), directory.tlsTrusted());
    }
}
