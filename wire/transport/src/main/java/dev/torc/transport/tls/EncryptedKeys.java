package dev.torc.transport.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts private keys. Java's own classes know neither OpenSSL's traditional form, nor PKCS#8 with the Triple DES
 * that {@code openssl req} uses. A method throws {@link NoSuchAlgorithmException} for a cipher that Java lacks.
 */
final class EncryptedKeys {
    private static final int SALT_BYTES = 8;

    /** Java's names of the hashes of PBKDF2, by their object identifiers. */
    private static final Map<String, String> HASHES = Map.of(
            Pkcs8.HMAC_SHA1,
            "SHA1",
            "1.2.840.113549.2.8",
            "SHA224",
            "1.2.840.113549.2.9",
            "SHA256",
            "1.2.840.113549.2.10",
            "SHA384",
            "1.2.840.113549.2.11",
            "SHA512",
            "1.2.840.113549.2.12",
            "SHA512/224",
            "1.2.840.113549.2.13",
            "SHA512/256");

    private record BlockCipher(String algorithm, int keyBytes) {
        /** @param name OpenSSL's, or an object identifier */
        static BlockCipher of(String name) throws NoSuchAlgorithmException {
            return switch (name) {
                case "AES-128-CBC", "2.16.840.1.101.3.4.1.2" -> new BlockCipher("AES", 16);
                case "AES-192-CBC", "2.16.840.1.101.3.4.1.22" -> new BlockCipher("AES", 24);
                case "AES-256-CBC", "2.16.840.1.101.3.4.1.42" -> new BlockCipher("AES", 32);
                case "DES-EDE3-CBC", "1.2.840.113549.3.7" -> new BlockCipher("DESede", 24);
                case "DES-CBC", "1.3.14.3.2.7" -> new BlockCipher("DES", 8);
                default -> throw new NoSuchAlgorithmException(name);
            };
        }

        @SuppressWarnings("InsecureCryptoUsage") // the key's file has chosen the cipher
        byte[] decrypt(byte[] key, byte[] iv, byte[] encrypted) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
            cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, 0, keyBytes, algorithm), new IvParameterSpec(iv));
            return cipher.doFinal(encrypted);
        }
    }

    private EncryptedKeys() {}

    /**
     * Decrypts the traditional form, whose header is {@code DEK-Info: CIPHER,IV}. Its key is a chain of MD5 digests of
     * the password and the beginning of the IV.
     */
    static byte[] traditional(String cipherName, String ivInHex, byte[] encrypted, String password)
            throws GeneralSecurityException {
        BlockCipher cipher = BlockCipher.of(cipherName);
        byte[] iv = HexFormat.of().parseHex(ivInHex);
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] key = new byte[2 * md5.getDigestLength()];
        for (int filled = 0; filled < cipher.keyBytes; filled += md5.getDigestLength()) {
            md5.update(key, 0, filled);
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            md5.update(Arrays.copyOf(iv, SALT_BYTES));
            md5.digest(key, filled, md5.getDigestLength());
        }
        return cipher.decrypt(key, iv, encrypted);
    }

    /** Decrypts PKCS#8's {@code ENCRYPTED PRIVATE KEY}. */
    static byte[] pkcs8(byte[] encrypted, String password) throws GeneralSecurityException, IOException {
        Pkcs8.Pbes2 scheme = Pkcs8.pbes2(encrypted);
        if (scheme == null) {
            return pbes1(new EncryptedPrivateKeyInfo(encrypted), password);
        }
        BlockCipher cipher = BlockCipher.of(scheme.cipher());
        SecretKey key = SecretKeyFactory.getInstance(
                        "PBKDF2WithHmac" + HASHES.getOrDefault(scheme.hash(), scheme.hash()))
                .generateSecret(new PBEKeySpec(
                        password.toCharArray(), scheme.salt(), scheme.rounds(), Byte.SIZE * cipher.keyBytes));
        return cipher.decrypt(key.getEncoded(), scheme.iv(), scheme.key());
    }

    @SuppressWarnings("InsecureCryptoUsage") // the key's file has chosen the cipher
    private static byte[] pbes1(EncryptedPrivateKeyInfo info, String password) throws GeneralSecurityException {
        SecretKey key =
                SecretKeyFactory.getInstance(info.getAlgName()).generateSecret(new PBEKeySpec(password.toCharArray()));
        Cipher cipher = Cipher.getInstance(info.getAlgName());
        cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
        return info.getKeySpec(cipher).getEncoded();
    }
}
