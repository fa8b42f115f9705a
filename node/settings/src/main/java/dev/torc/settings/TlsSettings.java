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
            text(used("tls-key-file", "Its private key, PEM").asReread());
    public final TextSetting keyFilePassword =
            text(used("tls-key-file-pass", "Password of the private key").asSensitive());
    public final TextSetting authorityFile =
            text(used("tls-ca-cert-file", "Certificates of the authorities that clients' certificates must come from")
                    .asReread());
    public final TextSetting authorityDirectory =
            text(used("tls-ca-cert-dir", "The same, a folder of them").asReread());
    public final ChoiceSetting clientAuthentication =
            choice(used("tls-auth-clients", "Whether clients must show a certificate"), "yes", "no", "yes", "optional");
    public final ChoiceSetting clientUser = choice(
            used("tls-auth-clients-user", "The field of a client's certificate that names the user to log it in as"),
            "off",
            "CN",
            "URI",
            "off");
    public final ChoiceSetting library = choice(
            own(
                    "tls-library",
                    "What encrypts clients' connections; auto: BoringSSL where it serves the same clients as Java"),
            "auto",
            "auto",
            "boringssl",
            "java");
    public final TextSetting protocols = text(
            used("tls-protocols", "Protocol versions to offer, separated by one blank each; empty: TLSv1.2 TLSv1.3"));
    public final TextSetting dhParametersFile = text(used(
            "tls-dh-params-file",
            "Diffie-Hellman parameters: with TLS on the file is checked, as Redis does, but not used"));
    public final TextSetting ciphers =
            text(used("tls-ciphers", "Ciphers to offer up to TLS 1.2, in OpenSSL's notation"));
    public final TextSetting cipherSuites = text(used("tls-ciphersuites", "Cipher suites to offer in TLS 1.3"));

    /** Whether the link to the primary uses TLS. */
    public final BooleanSetting replication =
            flag(used("tls-replication", "Whether to reach the primary over TLS"), false);

    /** In a cluster all links between nodes follow {@link #replication}, so this must not promise more. */
    public final BooleanSetting cluster =
            flag(used("tls-cluster", "Whether nodes talk over TLS: needs tls-replication, which does it"), false);

    public final TextSetting clientCertificateFile =
            text(used("tls-client-cert-file", "Certificate for outgoing connections; empty: the server's"));
    public final TextSetting clientKeyFile = text(used("tls-client-key-file", "Its private key"));
    public final TextSetting clientKeyFilePassword =
            text(used("tls-client-key-file-pass", "Password of that key").asSensitive());

    TlsSettings() {
        super("TLS");
        flag(notNeeded("tls-prefer-server-ciphers", "Whether the server's order of ciphers decides"), false);
        flag(notNeeded("tls-session-caching", "Whether sessions may be resumed"), true);
        count(notNeeded("tls-session-cache-size", "Sessions kept for it; 0: no limit"), 20 * KB);
        count(notNeeded("tls-session-cache-timeout", "Seconds for which they are kept"), 300);
    }
}
