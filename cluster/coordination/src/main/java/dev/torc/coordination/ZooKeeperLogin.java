package dev.torc.coordination;

import dev.torc.transport.peer.PeerTls;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Properties;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * Makes a manager's ZooKeeper require the cluster password on all of its ports. Otherwise the password protects only
 * the cluster's tree: anyone may open a session, and without certificates also join the ensemble.
 *
 * <p>ZooKeeper creates this class by name and reads system properties, so the setting applies to the whole process.
 */
public final class ZooKeeperLogin extends DigestAuthenticationProvider {
    private static volatile List<String> accepted = List.of();
    private static volatile boolean usesSasl;

    /**
     * Sets the passwords for new connections. The first call must precede the start of the server.
     *
     * @param passwords all that are accepted; the first is presented to the other managers
     * @param withSasl whether managers of 1.2.0 in the ensemble have {@code --require-password}
     */
    public static void require(List<String> passwords, boolean withSasl) {
        usesSasl = withSasl;
        accepted = passwords.stream().distinct().toList();
        QuorumLogin.use(accepted);
    }

    /** Returns the keys of the accepted passwords, which are none unless they are required. */
    static PeerTls peers() {
        return PeerTls.accepting(() -> accepted);
    }

    /** @param hasTls whether managers already know each other by their certificates */
    static void configure(Properties zooCfg, boolean hasTls) {
        if (accepted.isEmpty()) {
            return;
        }
        zooCfg.put("authProvider.digest", ZooKeeperLogin.class.getName());
        zooCfg.put("enforce.auth.enabled", "true");
        zooCfg.put("enforce.auth.schemes", "digest");
        if (usesSasl && !hasTls) {
            zooCfg.put("quorum.auth.enableSasl", "true");
            zooCfg.put("quorum.auth.learnerRequireSasl", "true");
            zooCfg.put("quorum.auth.serverRequireSasl", "true");
            zooCfg.put("fips-mode", "false"); // which forbids the only mechanism that works with a password
        }
    }

    @Override
    public KeeperException.Code handleAuthentication(ServerCnxn connection, byte[] given) {
        for (String password : accepted) {
            if (MessageDigest.isEqual((ZooKeeperSession.USER + password).getBytes(StandardCharsets.UTF_8), given)) {
                connection.addAuthInfo(
                        TreePassword.accessBy(List.of(password)).getFirst().getId());
                return KeeperException.Code.OK;
            }
        }
        return KeeperException.Code.AUTHFAILED;
    }

    /** Every session has proved a current password, so it may also use what was stored under an earlier one. */
    @Override
    public boolean matches(String id, String storedId) {
        return true;
    }
}
