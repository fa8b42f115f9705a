package dev.torc.member;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TlsFiles;
import dev.torc.settings.ClusterSettings;
import dev.torc.settings.TlsSettings;
import dev.torc.storage.FileNames;
import dev.torc.transport.TlsPolicy;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the settings for a node's connection to its managers. */
final class ManagerAccess {
    private ManagerAccess() {}

    /** @throws IOException if a setting is wrong; the message names it */
    static CoordinationSettings of(ClusterSettings settings, TlsSettings tls) throws IOException {
        try {
            return new CoordinationSettings(
                    settings.managers.value(),
                    settings.name.value(),
                    tls(
                            settings,
                            () -> new TlsPolicy(tls.protocols.value(), tls.ciphers.value(), tls.cipherSuites.value())),
                    CoordinationSettings.DEFAULT_TIMEOUT_MILLIS,
                    () -> settings.password.isSet() ? settings.password.value() : null);
        } catch (IllegalArgumentException e) {
            throw new IOException("cluster-managers, cluster-name: " + e.getMessage(), e);
        }
    }

    private static @Nullable TlsFiles tls(ClusterSettings settings, Supplier<TlsPolicy> policy) throws IOException {
        String keys = settings.tlsKeys.value();
        String trusted = settings.tlsTrusted.value();
        if (keys.isEmpty() != trusted.isEmpty()) {
            throw new IOException("cluster-tls-keys and cluster-tls-trusted (expected: both, or neither)");
        }
        return keys.isEmpty() ? null : TlsFiles.of(FileNames.path(keys), FileNames.path(trusted), policy);
    }
}
