package dev.torc.transport.tls;

import dev.torc.transport.TlsPolicy;
import java.security.AlgorithmConstraints;
import java.security.AlgorithmParameters;
import java.security.CryptoPrimitive;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.crypto.interfaces.DHKey;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * A checked {@link TlsPolicy}, in Java's names. Every connection with a policy gets it from here.
 *
 * <p>The rules are also Java's constraints. So they hold even where a library, such as ZooKeeper's, enables suites and
 * versions of its own choice afterwards.
 *
 * @param suites of TLS 1.3
 * @param ciphers of the versions before
 * @param spelledOut those ciphers that the policy asks for by their names
 * @param securityLevel OpenSSL's, from 0 to 2
 */
record TlsRules(
        List<String> protocols, List<String> suites, List<String> ciphers, List<String> spelledOut, int securityLevel)
        implements AlgorithmConstraints {
    static final String TLS_12 = "TLSv1.2";
    static final String TLS_13 = "TLSv1.3";

    private static final List<String> KNOWN_PROTOCOLS = List.of("TLSv1", "TLSv1.1", TLS_12, TLS_13);

    /** Each security level asks for so many more bits in a key of RSA or Diffie-Hellman. */
    private static final int KEY_BITS_PER_LEVEL = 1024;

    /** @throws IllegalArgumentException if a setting is invalid; the message has its name and what to do */
    static TlsRules of(TlsPolicy policy) {
        SSLContext java;
        try {
            java = SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException("Java cannot set up TLS: " + e.getMessage(), e);
        }
        List<String> usual = List.of(java.getDefaultSSLParameters().getCipherSuites());
        List<String> protocols = protocols(policy.protocols());
        List<String> suites = suites(
                policy.cipherSuites(),
                usual.stream().filter(TlsRules::isOfTls13).toList());
        if (policy.ciphers().isEmpty()) {
            List<String> ciphers =
                    usual.stream().filter(suite -> suite.contains("_WITH_")).toList();
            return new TlsRules(protocols, suites, ciphers, List.of(), 0);
        }
        CipherList list = new CipherList(policy.ciphers(), usual);
        return new TlsRules(protocols, suites, list.suites(), list.spelledOut(), list.securityLevel());
    }

    private static List<String> protocols(String setting) {
        if (setting.isEmpty()) {
            return List.of(TLS_12, TLS_13);
        }
        List<String> wanted = new ArrayList<>();
        for (String name : setting.split(" ", -1)) {
            wanted.add(KNOWN_PROTOCOLS.stream()
                    .filter(name::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("tls-protocols, '" + name + "' (expected: some of "
                            + String.join(" ", KNOWN_PROTOCOLS) + ")")));
        }
        return wanted;
    }

    /** Skips unknown names, as OpenSSL does. */
    private static List<String> suites(String setting, List<String> supported) {
        if (setting.isEmpty()) {
            return supported;
        }
        List<String> wanted = Arrays.stream(setting.split("[:,\\s]+"))
                .filter(supported::contains)
                .distinct()
                .toList();
        if (wanted.isEmpty()) {
            throw new IllegalArgumentException(
                    "tls-ciphersuites, " + setting + " (expected: some of " + String.join(":", supported) + ")");
        }
        return wanted;
    }

    private static boolean isOfTls13(String suite) {
        return !suite.contains("_WITH_") && !suite.endsWith("_SCSV");
    }

    /** Makes the parameters of one of Java's connections follow these rules, and returns them. */
    SSLParameters restrict(SSLParameters parameters) {
        parameters.setProtocols(protocols.toArray(String[]::new));
        parameters.setCipherSuites(
                Stream.concat(suites.stream(), ciphers.stream()).toArray(String[]::new));
        parameters.setAlgorithmConstraints(this);
        return parameters;
    }

    /** Java asks this about versions, suites and the algorithms of signatures. */
    @Override
    public boolean permits(Set<CryptoPrimitive> uses, String name, @Nullable AlgorithmParameters parameters) {
        if (name.startsWith("TLS_")) {
            return suites.contains(name) || ciphers.contains(name) || name.endsWith("_SCSV");
        }
        if (name.startsWith("TLSv")) {
            return protocols.contains(name);
        }
        return securityLevel == 0 || !name.startsWith("SHA1with");
    }

    @Override
    public boolean permits(Set<CryptoPrimitive> uses, Key key) {
        int least = securityLevel * KEY_BITS_PER_LEVEL;
        return switch (key) {
            case RSAKey rsa -> rsa.getModulus().bitLength() >= least;
            case DHKey dh -> dh.getParams().getP().bitLength() >= least;
            default -> true; // Java has no curve that is too small for level 2
        };
    }

    @Override
    public boolean permits(Set<CryptoPrimitive> uses, String name, Key key, @Nullable AlgorithmParameters parameters) {
        return permits(uses, name, parameters) && permits(uses, key);
    }
}
