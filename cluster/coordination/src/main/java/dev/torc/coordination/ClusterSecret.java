package dev.torc.coordination;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The secret with which managers and nodes log in at a cluster's nodes, whatever passwords users have. It is derived
 * from the password of the coordination tree, which cannot be computed from it.
 */
public final class ClusterSecret {
    /** The user name for the secret. Nodes know it as {@code Cluster.MEMBER}. */
    public static final String USER = "torc-cluster";

    private static final String ALGORITHM = "HmacSHA256";

    private ClusterSecret() {}

    /** Returns the secret, or null if the coordination tree has no password. Then the cluster shares nothing secret. */
    public static @Nullable String of(CoordinationSettings settings) {
        return of(settings.password(), settings.cluster());
    }

    /** Returns the secret for a cluster password, or null if that is null or empty. */
    public static @Nullable String of(@Nullable String password, String cluster) {
        if (password == null || password.isEmpty()) {
            return null;
        }
        return derive(password, "login at nodes of " + cluster);
    }

    /** Returns the HMAC of a text, in hexadecimal. */
    public static String derive(String password, String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(password.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            byte[] secret = mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(secret);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
        }
    }
}
