package dev.torc.transport.tls;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A cipher suite of TLS 1.2, and OpenSSL's words for it.
 *
 * @param suite its standard name, which is Java's
 * @param exchange {@code ECDHE}, {@code DHE} or {@code RSA}
 * @param key the kind of the server's key: {@code RSA} or {@code ECDSA}
 * @param mode {@code GCM} or {@code CBC} of AES, or {@code POLY1305} of ChaCha20
 */
record CipherSuite(String suite, String exchange, String key, int bits, String mode, String hash) {
    /** The order of OpenSSL's {@code ALL}. */
    static final Comparator<CipherSuite> OPENSSL_ORDER = Comparator.<CipherSuite, Boolean>comparing(c -> c.fits("kRSA"))
            .thenComparing(c -> c.fits("CBC"))
            .thenComparing(c -> c.fits("SHA1"))
            .thenComparingInt(c -> -c.bits)
            .thenComparing(c -> c.fits("CHACHA20"))
            .thenComparing(c -> c.fits("DHE"))
            .thenComparing(c -> c.fits("aRSA"));

    private static final Pattern STANDARD_NAME = Pattern.compile(
            "TLS_(?:(ECDHE|DHE)_)?(RSA|ECDSA)_WITH_(?:AES_(128|256)|CHACHA20)_(GCM|CBC|POLY1305)_(SHA|SHA256|SHA384)");

    /** Returns null for any other kind of suite. No list selects those. */
    static @Nullable CipherSuite of(String suite) {
        Matcher name = STANDARD_NAME.matcher(suite);
        if (!name.matches()) {
            return null;
        }
        String exchange = name.group(1) == null ? "RSA" : name.group(1);
        int bits = "128".equals(name.group(3)) ? 128 : 256;
        return new CipherSuite(suite, exchange, name.group(2), bits, name.group(4), name.group(5));
    }

    /** Whether a word is the standard name, or OpenSSL's, such as {@code ECDHE-RSA-AES128-GCM-SHA256}. */
    boolean isNamed(String word) {
        String handshake = fits("kRSA") ? "" : exchange + "-" + key + "-";
        String cipher = fits("CHACHA20") ? "CHACHA20-POLY1305" : "AES" + bits + (fits("CBC") ? "-" : "-GCM-") + hash;
        return word.equals(suite) || word.equals(handshake + cipher);
    }

    /** Whether a word of a cipher list stands for this suite. */
    boolean fits(String word) {
        return switch (word) {
            case "ALL", "HIGH" -> true;
            case "kRSA", "RSA" -> exchange.equals("RSA");
            case "kDHE", "kEDH", "DH", "DHE", "EDH" -> exchange.equals("DHE");
            case "kECDHE", "kEECDH", "ECDH", "ECDHE", "EECDH" -> exchange.equals("ECDHE");
            case "aRSA" -> key.equals("RSA");
            case "aECDSA", "ECDSA" -> key.equals("ECDSA");
            case "CHACHA20" -> mode.equals("POLY1305");
            case "AES", "FIPS" -> !fits("CHACHA20");
            case "AES128" -> fits("AES") && bits == 128;
            case "AES256" -> fits("AES") && bits == 256;
            case "AESGCM" -> mode.equals("GCM");
            case "CBC" -> mode.equals("CBC");
            // These name the MAC. GCM and Poly1305 need none, whatever their suites' names end with.
            case "SHA1", "SHA" -> fits("CBC") && hash.equals("SHA");
            case "SHA256", "SHA384" -> fits("CBC") && hash.equals(word);
            // These name the first version that had the suite.
            case "SSLv3" -> fits("SHA1") && !fits("ECDHE");
            case "TLSv1", "TLSv1.0" -> fits("SHA1") && fits("ECDHE");
            case "TLSv1.2" -> !fits("SHA1");
            default -> isNamed(word);
        };
    }
}
