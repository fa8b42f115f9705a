package dev.torc.coordination;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.jspecify.annotations.Nullable;

/**
 * Makes a manager's ZooKeeper require the cluster password on all of its ports. Otherwise the password protects only
 * the cluster's tree: anyone may open a session, and without TLS also join the ensemble.
 *
 * <p>ZooKeeper creates this class by name and reads system properties, so the setting applies to the whole process.
 */
public final class ZooKeeperLogin extends DigestAuthenticationProvider {
    private static final String PEER = "manager";

    private static volatile @Nullable String required;

    /** Must precede the start of the server. */
    public static void require(String password) {
        required = password;
        Map<String, String> options = Map.of("username", PEER, "password", password, "user_" + PEER, password);
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String section) {
                return section.startsWith("Quorum")
                        ? new AppConfigurationEntry[] {
                            new AppConfigurationEntry(
                                    DigestLoginModule.class.getName(), LoginModuleControlFlag.REQUIRED, options)
                        }
                        : null;
            }
        });
    }

    /** @param hasTls whether managers already know each other by their certificates */
    static void configure(Properties zooCfg, boolean hasTls) {
        if (required == null) {
            return;
        }
        zooCfg.put("authProvider.digest", ZooKeeperLogin.class.getName());
        zooCfg.put("enforce.auth.enabled", "true");
        zooCfg.put("enforce.auth.schemes", "digest");
        if (!hasTls) {
            zooCfg.put("quorum.auth.enableSasl", "true");
            zooCfg.put("quorum.auth.learnerRequireSasl", "true");
            zooCfg.put("quorum.auth.serverRequireSasl", "true");
            zooCfg.put("fips-mode", "false"); // which forbids the only mechanism that works with a password
        }
    }

    @Override
    public KeeperException.Code handleAuthentication(ServerCnxn connection, byte[] given) {
        String password = required;
        if (password == null
                || !MessageDigest.isEqual((ZooKeeperSession.USER + password).getBytes(StandardCharsets.UTF_8), given)) {
            return KeeperException.Code.AUTHFAILED;
        }
        connection.addAuthInfo(
                TreePassword.accessBy(List.of(password)).getFirst().getId());
        return KeeperException.Code.OK;
    }
}
