package dev.torc.text;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The digests that every JDK has: MD5, SHA-1 and SHA-256. */
public final class Digests {
    private Digests() {}

    public static MessageDigest named(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }

    /** Returns the digest of some bytes in lower-case hexadecimal digits. */
    public static String hex(String algorithm, byte[] bytes) {
        return HexFormat.of().formatHex(named(algorithm).digest(bytes));
    }
}
