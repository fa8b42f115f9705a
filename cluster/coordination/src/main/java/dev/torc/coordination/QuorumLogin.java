package dev.torc.coordination;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.jspecify.annotations.Nullable;

/**
 * The JAAS login of managers of 1.2.0, with passwords that can change while ZooKeeper runs. JAAS creates this class by
 * name.
 *
 * <p>DIGEST-MD5 allows one password per user, so each password has a user of its own. A manager with a single password
 * logs in as {@link #USER}.
 */
public final class QuorumLogin extends DigestLoginModule {
    private static final String USER = "manager";

    /** The accepted users and their passwords, which ZooKeeper reads for each incoming connection. */
    private static final Map<String, String> ACCEPTED = new ConcurrentHashMap<>();

    /** What ZooKeeper reads for each outgoing connection. */
    private static @Nullable Subject outgoing;

    private static List<String> passwords = List.of();

    /** Accepts all of these passwords from now on, and presents the first. */
    static synchronized void use(List<String> now) {
        passwords = now;
        Map<String, String> users = new HashMap<>(Map.of("user_" + USER, now.getFirst()));
        now.forEach(password -> users.put("user_" + userOf(password), password));
        ACCEPTED.putAll(users);
        ACCEPTED.keySet().retainAll(users.keySet());
        if (outgoing != null) {
            present(outgoing);
        }
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String section) {
                Class<?> module = section.equals("QuorumLearner") ? QuorumLogin.class : DigestLoginModule.class;
                return section.startsWith("Quorum")
                        ? new AppConfigurationEntry[] {
                            new AppConfigurationEntry(module.getName(), LoginModuleControlFlag.REQUIRED, ACCEPTED)
                        }
                        : null;
            }
        });
    }

    private static String userOf(String password) {
        return password.isEmpty() ? USER : USER + "-" + ClusterSecret.derive(password, "quorum user");
    }

    @Override
    public void initialize(Subject subject, CallbackHandler callbacks, Map<String, ?> shared, Map<String, ?> options) {
        present(subject);
    }

    private static synchronized void present(Subject subject) {
        outgoing = subject;
        replace(subject.getPublicCredentials(), passwords.size() == 1 ? USER : userOf(passwords.getFirst()));
        replace(subject.getPrivateCredentials(), passwords.getFirst());
    }

    /** Never leaves the set empty, because ZooKeeper may be reading it. */
    private static void replace(Set<Object> credentials, String value) {
        credentials.add(value);
        credentials.removeIf(other -> !other.equals(value));
    }
}
