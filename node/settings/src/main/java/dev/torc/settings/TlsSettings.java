package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

/** TLS. Changes apply to new connections. */
public final class TlsSettings extends SettingGroup {
    public final NumberSetting port = port(used("tls-port", "Port for TLS connections; 0: none"), 0);
    public final TextSetting certificateFile =
            text(used("tls-cert-file", "The server's certificate chain, PEM").asReread());
    public final TextSetting keyFile =
            text(used("tls-key-file", "The server's private key, PEM").asReread());
    public final TextSetting keyFilePassword =
            text(used("tls-key-file-pass", "Password of the private key").asSensitive());
    public final TextSetting authorityFile = text(
            used("tls-ca-cert-file", "CA certificates for verifying clients").asReread());
    public final TextSetting authorityDirectory =
            text(used("tls-ca-cert-dir", "Directory of CA certificates").asReread());
    public final ChoiceSetting clientAuthentication =
            choice(used("tls-auth-clients", "Require client certificates"), "yes", "no", "yes", "optional");
    public final ChoiceSetting clientUser = choice(
            used("tls-auth-clients-user", "Client certificate field that selects the user"), "off", "CN", "URI", "off");
    public final ChoiceSetting library = choice(
            own("tls-library", "TLS library for clients; auto: BoringSSL if it supports the same clients as Java"),
            "auto",
            "auto",
            "boringssl",
            "java");
    public final TextSetting protocols =
            text(used("tls-protocols", "Protocol versions, separated by single spaces; empty: TLSv1.2 TLSv1.3"));
    public final TextSetting dhParametersFile = text(used(
            "tls-dh-params-file",
            "Diffie-Hellman parameters: with TLS on the file is checked, as Redis does, but not used"));
    public final TextSetting ciphers =
            text(used("tls-ciphers", "Ciphers to offer up to TLS 1.2, in OpenSSL's notation"));
    public final TextSetting cipherSuites = text(used("tls-ciphersuites", "Cipher suites to offer in TLS 1.3"));

    /** Whether the link to the primary uses TLS. */
    public final BooleanSetting replication = flag(used("tls-replication", "Use TLS to the primary"), false);

    /** In a cluster all links between nodes follow {@link #replication}, so this must not promise more. */
    public final BooleanSetting cluster =
            flag(used("tls-cluster", "Use TLS between nodes; requires tls-replication"), false);

    public final TextSetting clientCertificateFile =
            text(used("tls-client-cert-file", "Certificate for outgoing connections; empty: the server's"));
    public final TextSetting clientKeyFile = text(used("tls-client-key-file", "Private key for outgoing connections"));
    public final TextSetting clientKeyFilePassword =
            text(used("tls-client-key-file-pass", "Password of that key").asSensitive());

    TlsSettings() {
        super("TLS");
        flag(notNeeded("tls-prefer-server-ciphers", "Prefer the server's cipher order"), false);
        flag(notNeeded("tls-session-caching", "Allow session resumption"), true);
        count(notNeeded("tls-session-cache-size", "Session cache size; 0: no limit"), 20 * KB);
        count(notNeeded("tls-session-cache-timeout", "Session lifetime in seconds"), 300);
    }
}
