package dev.torc.server.session;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.connection.ClientList;
import dev.torc.commands.feature.users.Users;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * Logs a client in as the user that its certificate names ({@code tls-auth-clients-user}). As in Redis and Valkey, a
 * client whose user is missing or off stays connected as the default user, and ACL LOG gets an entry.
 */
final class CertificateLogin {
    /** The type of a subject's alternative name that is a URI (RFC 5280). */
    private static final int URI = 6;

    private CertificateLogin() {}

    /** Any thread may call this, before the client's first command. */
    static void attempt(ServerState server, Client client, X509Certificate certificate) {
        List<String> names = switch (server.settings().tls.clientUser.choice()) {
            case "CN" -> commonName(certificate);
            case "URI" -> uris(certificate);
            default -> List.of();
        };
        if (!names.isEmpty()) {
            Users.of(server).gate().whenOpen(client, () -> logIn(server, client, names));
        }
    }

    private static void logIn(ServerState server, Client client, List<String> names) {
        if (client.member()) {
            return; // another node has logged in while this one did not know its users yet
        }
        Users users = Users.of(server);
        for (String name : names) {
            Users.LogIn result = users.logInByCertificate(client, name);
            if (result == Users.LogIn.DONE) {
                return;
            }
            if (result == Users.LogIn.TOO_MANY || name.equals(names.getLast())) {
                long nowMs = server.wallMs();
                users.log().add("tls-cert", "toplevel", "", name, nowMs, ClientList.describe(client, nowMs, false));
                return;
            }
        }
    }

    /** Returns the subject's first common name, or nothing. */
    private static List<String> commonName(X509Certificate certificate) {
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                Attribute name = part.toAttributes().get("CN");
                if (name != null) {
                    return name.get() instanceof String text ? List.of(asUserName(text)) : List.of();
                }
            }
            return List.of();
        } catch (NamingException _) {
            return List.of();
        }
    }

    private static List<String> uris(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.getFirst().equals(URI))
                            .map(name -> asUserName((String) name.get(1)))
                            .distinct()
                            .toList();
        } catch (CertificateParsingException _) {
            return List.of();
        }
    }

    /** A user's name holds one character for each byte. */
    private static String asUserName(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
