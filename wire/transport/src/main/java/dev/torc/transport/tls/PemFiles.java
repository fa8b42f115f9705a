package dev.torc.transport.tls;

import dev.torc.text.TextFile;
import dev.torc.text.UnreadableTextException;
import dev.torc.transport.TlsConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads certificates and private keys from PEM files, in the forms that OpenSSL writes. */
final class PemFiles {
    private static final Logger LOG = LoggerFactory.getLogger(PemFiles.class);
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");

    /** The header of a key in the traditional form that is encrypted: its cipher, and the IV. */
    private static final Pattern DEK_INFO = Pattern.compile("DEK-Info: *([\\w-]+),(\\p{XDigit}+)");

    /**
     * JDK names of a private key's algorithm and of its signatures, by the object identifier in the key's PKCS#8 form.
     */
    private static final Map<String, Algorithm> ALGORITHMS = Map.of(
            "1.2.840.113549.1.1.1", new Algorithm("RSA", "SHA256withRSA"),
            "1.2.840.113549.1.1.10", new Algorithm("RSASSA-PSS", null),
            "1.2.840.10045.2.1", new Algorithm("EC", "SHA256withECDSA"),
            "1.3.101.112", new Algorithm("EdDSA", "EdDSA"),
            "1.3.101.113", new Algorithm("EdDSA", "EdDSA"));

    private record Algorithm(String key, @Nullable String signature) {}

    /** @param line the number of the line with BEGIN */
    private record Section(Path file, long line, String type, String body) {
        Section from(int offset) {
            return new Section(file, line, type, body.substring(offset));
        }

        byte[] bytes() throws IOException {
            try {
                return Base64.getMimeDecoder().decode(body);
            } catch (IllegalArgumentException _) {
                throw new UnreadableTextException(file.toString(), line, "a damaged " + type + " (expected: Base64)");
            }
        }
    }

    private PemFiles() {}

    /** Returns all certificates of a file in its order, or an empty list. */
    static List<X509Certificate> certificates(Path file) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Section section : sections(file)) {
                if (section.type.equals("CERTIFICATE") || section.type.equals("TRUSTED CERTIFICATE")) {
                    certificates.add(
                            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(section.bytes())));
                }
            }
        } catch (GeneralSecurityException e) {
            throw failure(file, e);
        }
        return certificates;
    }

    /**
     * Reads the certificates of the authorities. As in Redis, this happens even if clients need no certificate, so that
     * an invalid file is reported at the start.
     */
    static List<X509Certificate> authorities(TlsConfig settings) throws IOException {
        List<X509Certificate> all = new ArrayList<>();
        if (settings.caFile() != null) {
            all.addAll(certificates(settings.caFile()));
            if (all.isEmpty()) {
                throw new IOException("tls-ca-cert-file, " + settings.caFile() + " (expected: certificates in PEM)");
            }
        }
        if (settings.caFolder() != null) {
            try (Stream<Path> files = Files.list(settings.caFolder())) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    all.addAll(certificates(file));
                }
            }
        }
        if (all.isEmpty() && settings.clientCertificates() != TlsConfig.ClientCertificates.NO) {
            throw new IOException("tls-auth-clients needs tls-ca-cert-file or tls-ca-cert-dir");
        }
        return all;
    }

    /** Returns the first private key of a file. Other sections are skipped, such as the parameters of a curve. */
    static PrivateKey privateKey(Path file, @Nullable String password) throws IOException {
        Section section = sections(file).stream()
                .filter(found -> found.type.matches("((ENCRYPTED|RSA|EC) )?PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new IOException("tls-key-file, " + file + " (expected: a private key in PEM)"));
        if (section.type.startsWith("ENCRYPTED")
                || DEK_INFO.matcher(section.body).find()) {
            return encryptedKey(section, password);
        }
        try {
            return key(section, section.bytes());
        } catch (GeneralSecurityException e) {
            throw failure(file, e);
        }
    }

    private static PrivateKey encryptedKey(Section section, @Nullable String password) throws IOException {
        String setting = "tls-key-file, " + section.file;
        if (password == null) {
            throw new IOException(setting + " (expected: tls-key-file-pass too, the key is encrypted)");
        }
        Matcher header = DEK_INFO.matcher(section.body);
        boolean isTraditional = header.find();
        byte[] encrypted = (isTraditional ? section.from(header.end()) : section).bytes();
        try {
            return key(
                    section,
                    isTraditional
                            ? EncryptedKeys.traditional(header.group(1), header.group(2), encrypted, password)
                            : EncryptedKeys.pkcs8(encrypted, password));
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(
                    setting + " (expected: a key that is encrypted with AES or Triple DES, not by " + e.getMessage()
                            + "; openssl pkcs8 -topk8 turns it into one)",
                    e);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new IOException(
                    setting + " (expected: a key that the password in tls-key-file-pass opens): " + e.getMessage(), e);
        }
    }

    /**
     * Fails if the file is missing or has no Diffie-Hellman parameters. They are only checked: Java uses its own, and
     * BoringSSL none.
     */
    static void checkDhParameters(Path file) throws IOException {
        try {
            if (sections(file).stream().noneMatch(section -> section.type.equals("DH PARAMETERS"))) {
                throw new IOException("tls-dh-params-file, " + file + " (expected: DH PARAMETERS in PEM)");
            }
        } catch (NoSuchFileException e) {
            throw new IOException("tls-dh-params-file, " + file + ": no such file", e);
        } catch (AccessDeniedException e) {
            throw new IOException("tls-dh-params-file, " + file + ": permission denied", e);
        }
    }

    /** @param bytes the section's content, not encrypted */
    private static PrivateKey key(Section section, byte[] bytes) throws GeneralSecurityException, IOException {
        byte[] pkcs8 = switch (section.type) {
            case "RSA PRIVATE KEY" -> Pkcs8.ofRsa(bytes);
            case "EC PRIVATE KEY" -> Pkcs8.ofEc(bytes);
            default -> bytes;
        };
        String identifier = Pkcs8.algorithm(pkcs8);
        Algorithm algorithm = ALGORITHMS.get(identifier);
        if (algorithm == null) {
            throw new IOException("tls-key-file, " + section.file + " (expected: a key of RSA, EC or EdDSA, not of "
                    + identifier + ")");
        }
        return KeyFactory.getInstance(algorithm.key).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    /**
     * Returns the file's first certificate, followed by its issuers in order. OpenSSL serves any list, but Java accepts
     * neither repeats, nor another order, nor unrelated certificates.
     */
    static List<X509Certificate> chain(TlsConfig settings) throws IOException {
        Set<X509Certificate> left = new LinkedHashSet<>(certificates(settings.certificate()));
        if (left.isEmpty()) {
            throw new IOException("tls-cert-file, " + settings.certificate() + " (expected: a certificate in PEM)");
        }
        List<X509Certificate> chain = new ArrayList<>();
        for (Optional<X509Certificate> next = left.stream().findFirst(); next.isPresent(); ) {
            chain.add(next.get());
            left.remove(next.get());
            X500Principal issuer = next.get().getIssuerX500Principal();
            next = left.stream()
                    .filter(other -> other.getSubjectX500Principal().equals(issuer))
                    .findFirst();
        }
        left.forEach(unrelated -> LOG.warn(
                "{}: {} is not sent, because it is no issuer of the first certificate",
                settings.certificate(),
                unrelated.getSubjectX500Principal()));
        return chain;
    }

    /**
     * Returns the key of the settings. Fails if it is another certificate's, which else only a handshake would show.
     */
    static PrivateKey keyOf(X509Certificate certificate, TlsConfig settings) throws IOException {
        PrivateKey key = privateKey(settings.key(), settings.keyPassword());
        checkPair(settings, certificate, key);
        return key;
    }

    private static void checkPair(TlsConfig settings, X509Certificate certificate, PrivateKey key) throws IOException {
        try {
            Algorithm algorithm = ALGORITHMS.get(Pkcs8.algorithm(key.getEncoded()));
            String signature = algorithm == null ? null : algorithm.signature;
            if (signature == null) {
                return;
            }
            PublicKey publicKey = certificate.getPublicKey();
            boolean pair = publicKey.getAlgorithm().equals(key.getAlgorithm());
            if (pair) {
                byte[] probe = "a pair?".getBytes(StandardCharsets.US_ASCII);
                Signature signer = Signature.getInstance(signature);
                signer.initSign(key);
                signer.update(probe);
                byte[] signed = signer.sign();
                signer.initVerify(publicKey);
                signer.update(probe);
                pair = signer.verify(signed);
            }
            if (!pair) {
                throw new IOException("tls-key-file, " + settings.key() + " (expected: the key of the certificate in "
                        + settings.certificate() + ")");
            }
        } catch (GeneralSecurityException e) {
            throw failure(settings.key(), e);
        }
    }

    private static List<Section> sections(Path file) throws IOException {
        List<Section> sections = new ArrayList<>();
        String text = text(file);
        long line = 1;
        int counted = 0;
        for (Matcher begin = BEGIN.matcher(text); begin.find(); counted = begin.start()) {
            line += text.substring(counted, begin.start())
                    .chars()
                    .filter(c -> c == '\n')
                    .count();
            String last = "-----END " + begin.group(1) + "-----";
            int end = text.indexOf(last, begin.end());
            if (end < 0 || text.lastIndexOf("-----BEGIN ", end) != begin.start()) {
                throw new UnreadableTextException(
                        file.toString(), line, "a " + begin.group(1) + " that is cut off (expected: " + last + ")");
            }
            sections.add(new Section(file, line, begin.group(1), text.substring(begin.end(), end)));
        }
        return sections;
    }

    /** Reads a file. Unlike the JDK's exceptions, this method's say what is wrong with the file. */
    private static String text(Path file) throws IOException {
        try {
            return TextFile.read(file).latin1();
        } catch (NoSuchFileException _) {
            throw new NoSuchFileException(file.toString(), null, "no such file");
        } catch (AccessDeniedException _) {
            throw new AccessDeniedException(file.toString(), null, "permission denied");
        }
    }

    private static IOException failure(Path file, GeneralSecurityException e) {
        return new IOException(file + ": " + e.getMessage(), e);
    }
}
