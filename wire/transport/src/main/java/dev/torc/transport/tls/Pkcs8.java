package dev.torc.transport.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The little ASN.1 that private keys need. The form that the JDK reads is PKCS#8 (RFC 5208):
 *
 * <pre>
 *   SEQUENCE { INTEGER 0, SEQUENCE { OBJECT IDENTIFIER algorithm, parameters }, OCTET STRING key }
 * </pre>
 *
 * <p>OpenSSL's older forms are what stands in that octet string: for RSA with parameters NULL, for EC with the curve,
 * which the older form carries itself (RFC 5915):
 *
 * <pre>
 *   SEQUENCE { INTEGER 1, OCTET STRING key, [0] { OBJECT IDENTIFIER curve }, [1] { public key } }
 * </pre>
 */
final class Pkcs8 {
    /** The hash of PBKDF2 where none is named. */
    static final String HMAC_SHA1 = "1.2.840.113549.2.7";

    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String PBKDF2 = "1.2.840.113549.1.5.12";

    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int SEQUENCE = 0x30;
    private static final int CURVE = 0xA0;

    private static final byte[] VERSION_0 = {INTEGER, 1, 0};
    /** Algorithm identifier of RSA keys: 1.2.840.113549.1.1.1 and NULL. */
    private static final byte[] RSA = {
        OBJECT_IDENTIFIER, 9, 0x2A, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xF7, 0x0D, 1, 1, 1, 5, 0
    };
    /** Object identifier of EC public keys, 1.2.840.10045.2.1. */
    private static final byte[] EC = {OBJECT_IDENTIFIER, 7, 0x2A, (byte) 0x86, 0x48, (byte) 0xCE, 0x3D, 2, 1};

    private final byte[] der;
    private int at;

    private Pkcs8(byte[] der) {
        this.der = der;
    }

    static byte[] ofRsa(byte[] pkcs1) {
        return wrap(RSA, pkcs1);
    }

    static byte[] ofEc(byte[] sec1) throws IOException {
        Pkcs8 reader = new Pkcs8(sec1);
        reader.enter(SEQUENCE);
        reader.skip(INTEGER);
        reader.skip(OCTET_STRING);
        reader.enter(CURVE);
        return wrap(concatenate(EC, reader.whole(OBJECT_IDENTIFIER)), sec1);
    }

    /** Returns the object identifier of the key's algorithm, in dotted form. */
    static String algorithm(byte[] pkcs8) throws IOException {
        Pkcs8 reader = new Pkcs8(pkcs8);
        reader.enter(SEQUENCE);
        reader.skip(INTEGER);
        reader.enter(SEQUENCE);
        return reader.identifier();
    }

    /**
     * A key that is encrypted by PBES2 with PBKDF2 (RFC 8018).
     *
     * @param hash an object identifier
     * @param cipher an object identifier
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Pbes2(byte[] salt, int rounds, String hash, String cipher, byte[] iv, byte[] key) {}

    /** Reads an encrypted key. Returns null if it has an older scheme. */
    static @Nullable Pbes2 pbes2(byte[] encrypted) throws IOException, NoSuchAlgorithmException {
        Pkcs8 reader = new Pkcs8(encrypted);
        reader.enter(SEQUENCE);
        reader.enter(SEQUENCE);
        if (!reader.identifier().equals(PBES2)) {
            return null;
        }
        reader.enter(SEQUENCE);
        reader.enter(SEQUENCE);
        String derivation = reader.identifier();
        if (!derivation.equals(PBKDF2)) {
            throw new NoSuchAlgorithmException(derivation);
        }
        int end = reader.enter(SEQUENCE);
        byte[] salt = reader.content(OCTET_STRING);
        int rounds = new BigInteger(reader.content(INTEGER)).intValue();
        if (reader.at < end && encrypted[reader.at] == INTEGER) {
            reader.skip(INTEGER); // the key's length, which the cipher tells too
        }
        String hash = HMAC_SHA1;
        if (reader.at < end) {
            reader.enter(SEQUENCE);
            hash = reader.identifier();
        }
        reader.at = end;
        reader.enter(SEQUENCE);
        return new Pbes2(
                salt, rounds, hash, reader.identifier(), reader.content(OCTET_STRING), reader.content(OCTET_STRING));
    }

    private String identifier() throws IOException {
        int end = enter(OBJECT_IDENTIFIER);
        int first = base128();
        StringBuilder text = new StringBuilder();
        text.append(Math.min(first / 40, 2)).append('.').append(first - 40 * Math.min(first / 40, 2));
        while (at < end) {
            text.append('.').append(base128());
        }
        return text.toString();
    }

    private static byte[] wrap(byte[] algorithm, byte[] key) {
        return element(SEQUENCE, concatenate(VERSION_0, element(SEQUENCE, algorithm), element(OCTET_STRING, key)));
    }

    private static byte[] element(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int length = content.length;
        if (length < 0x80) {
            out.write(length);
        } else {
            int bytes = (39 - Integer.numberOfLeadingZeros(length)) / 8;
            out.write(0x80 | bytes);
            for (int i = bytes - 1; i >= 0; i--) {
                out.write(length >>> (8 * i));
            }
        }
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static byte[] concatenate(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    /** Steps into an element. Returns the offset at which it ends. */
    private int enter(int tag) throws IOException {
        if (next() != tag) {
            throw new IOException("private key, malformed (expected: ASN.1 tag " + tag + " at byte " + (at - 1) + ")");
        }
        int length = next();
        if (length >= 0x80) {
            int bytes = length & 0x7F;
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = length << 8 | next();
            }
        }
        if (length < 0 || length > der.length - at) {
            throw new IOException("private key, cut off (expected: " + length + " bytes at byte " + at + ")");
        }
        return at + length;
    }

    private void skip(int tag) throws IOException {
        at = enter(tag);
    }

    private byte[] content(int tag) throws IOException {
        int end = enter(tag);
        byte[] content = Arrays.copyOfRange(der, at, end);
        at = end;
        return content;
    }

    private byte[] whole(int tag) throws IOException {
        int start = at;
        at = enter(tag);
        return Arrays.copyOfRange(der, start, at);
    }

    private int base128() throws IOException {
        int value = 0;
        int b;
        do {
            b = next();
            value = value << 7 | (b & 0x7F);
        } while ((b & 0x80) != 0);
        return value;
    }

    private int next() throws IOException {
        if (at == der.length) {
            throw new IOException("private key, cut off (expected: more than " + at + " bytes)");
        }
        return der[at++] & 0xFF;
    }
}
