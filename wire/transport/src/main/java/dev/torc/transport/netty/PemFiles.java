package dev.torc.transport.netty;

import dev.torc.text.TextFile;
import dev.torc.text.UnreadableTextException;
import dev.torc.transport.TlsConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Reads certificates and private keys from PEM files, in all forms that OpenSSL writes except encrypted keys older than
 * PKCS#8.
 */
final class PemFiles {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");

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

    /** Returns the first private key of a file. */
    static PrivateKey privateKey(Path file, @Nullable String password) throws IOException {
        try {
            for (Section section : sections(file)) {
                switch (section.type) {
                    case "PRIVATE KEY" -> {
                        return key(file, section.bytes());
                    }
                    case "ENCRYPTED PRIVATE KEY" -> {
                        if (password == null) {
                            throw new IOException("tls-key-file, " + file
                                    + " (expected: tls-key-file-pass too, the key is encrypted)");
                        }
                        return key(file, decrypt(section.bytes(), password));
                    }
                    case "RSA PRIVATE KEY" -> {
                        return key(file, Pkcs8.ofRsa(notEncrypted(file, section)));
                    }
                    case "EC PRIVATE KEY" -> {
                        return key(file, Pkcs8.ofEc(notEncrypted(file, section)));
                    }
                    default -> {
                        // Other sections are skipped, such as a certificate or the parameters of a curve.
                    }
                }
            }
        } catch (GeneralSecurityException e) {
            throw failure(file, e);
        }
        throw new IOException("tls-key-file, " + file + " (expected: a private key in PEM)");
    }

    /**
     * Fails if the file is missing or has no Diffie-Hellman parameters. They are only checked: the JDK uses its own.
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

    private static byte[] notEncrypted(Path file, Section section) throws IOException {
        if (section.body.contains("ENCRYPTED")) {
            throw new IOException("tls-key-file, " + file
                    + " (expected: a key encrypted as PKCS#8; openssl pkcs8 -topk8" + " turns it into one)");
        }
        return section.bytes();
    }

    private static PrivateKey key(Path file, byte[] pkcs8) throws GeneralSecurityException, IOException {
        String identifier = Pkcs8.algorithm(pkcs8);
        Algorithm algorithm = ALGORITHMS.get(identifier);
        if (algorithm == null) {
            throw new IOException(
                    "tls-key-file, " + file + " (expected: a key of RSA, EC or EdDSA, not of " + identifier + ")");
        }
        return KeyFactory.getInstance(algorithm.key).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    private static byte[] decrypt(byte[] encrypted, String password) throws GeneralSecurityException, IOException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
        // For PBES2, only the parameters name the whole algorithm, such as PBEWithHmacSHA256AndAES_256.
        String algorithm =
                info.getAlgName().equals("PBES2") || info.getAlgName().equals("1.2.840.113549.1.5.13")
                        ? info.getAlgParameters().toString()
                        : info.getAlgName();
        SecretKey key = SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password.toCharArray()));
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
        KeySpec spec = info.getKeySpec(cipher);
        return ((PKCS8EncodedKeySpec) spec).getEncoded();
    }

    /** Returns the certificate of the settings, followed by the intermediate ones. */
    static List<X509Certificate> chain(TlsConfig settings) throws IOException {
        List<X509Certificate> chain = certificates(settings.certificate());
        if (chain.isEmpty()) {
            throw new IOException("tls-cert-file, " + settings.certificate() + " (expected: a certificate in PEM)");
        }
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
