package dev.torc.transport;

/**
 * What TLS may negotiate, in both directions. The texts are the values of the settings; an empty one means the default.
 *
 * @param protocols versions such as {@code TLSv1.3}, separated by one blank each ({@code tls-protocols})
 * @param ciphers for TLS 1.2, in OpenSSL's notation ({@code tls-ciphers})
 * @param cipherSuites for TLS 1.3, separated by colons ({@code tls-ciphersuites})
 */
public record TlsPolicy(String protocols, String ciphers, String cipherSuites) {
    public static final TlsPolicy DEFAULT = new TlsPolicy("", "", "");
}
