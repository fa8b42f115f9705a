package dev.torc.app.up;

import dev.torc.coordination.ClusterSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;

/**
 * The secret that all machines share. Each password is derived from it, and reveals neither it nor another password.
 */
final class Secret {
    private static final int MIN_LENGTH = 16;
    private static final int PASSWORD_LENGTH = 32;
    private static final String HOW_TO = "Create it with 'openssl rand -hex 32', and copy it to every machine";

    private final String key;

    Secret(String key) {
        this.key = key.strip();
    }

    static void requireFile(Path file) throws IOException {
        if (Files.notExists(file)) {
            throw new IOException("the secret file " + file + " does not exist. " + HOW_TO);
        }
    }

    static boolean isLongEnough(String key) {
        return key.strip().length() >= MIN_LENGTH;
    }

    static void requireLength(String key, Path file) throws IOException {
        if (!isLongEnough(key)) {
            throw new IOException("the secret in " + file + " has fewer than " + MIN_LENGTH + " characters. " + HOW_TO);
        }
    }

    String sign(String text) {
        return ClusterSecret.derive(key, text);
    }

    boolean hasSigned(String text, String signature) {
        return MessageDigest.isEqual(
                sign(text).getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8));
    }

    String managerPassword(long generation) {
        return password("managers" + suffix(generation));
    }

    /** The first {@link Generation} has no suffix, as in version 1.1. */
    static String suffix(long generation) {
        return generation == 0 ? "" : " of generation " + generation;
    }

    String greetingPassword() {
        return password("greetings");
    }

    String metricsPassword() {
        return password("metrics");
    }

    String adminPassword() {
        return password("nodes");
    }

    String applicationPassword() {
        return password("applications");
    }

    private String password(String purpose) {
        return sign("password for " + purpose).substring(0, PASSWORD_LENGTH);
    }
}
