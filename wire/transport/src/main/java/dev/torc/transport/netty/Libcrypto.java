package dev.torc.transport.netty;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.security.InvalidKeyException;
import java.security.SignatureException;
import java.util.Arrays;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The RSA signatures of the system's OpenSSL 3. It gets only this server's own key and digests, never a client's bytes.
 */
final class Libcrypto {
    /** Stands for a salt's length where the padding is PKCS #1 v1.5, which has no salt. */
    static final int NO_SALT = -1;

    /** Null if the system has no such library. */
    static final @Nullable Libcrypto SYSTEM = load();

    private static final int RSA_PKCS1_PADDING = 1;
    private static final int RSA_PKCS1_PSS_PADDING = 6;

    private final Map<String, MemorySegment> functions;

    private Libcrypto(SymbolLookup library) {
        functions = Stream.of(
                        "d2i_AutoPrivateKey",
                        "ERR_clear_error",
                        "EVP_get_digestbyname",
                        "EVP_PKEY_CTX_free",
                        "EVP_PKEY_CTX_new",
                        "EVP_PKEY_CTX_set_rsa_padding",
                        "EVP_PKEY_CTX_set_rsa_pss_saltlen",
                        "EVP_PKEY_CTX_set_signature_md",
                        "EVP_PKEY_free",
                        "EVP_PKEY_sign",
                        "EVP_PKEY_sign_init")
                .collect(Collectors.toUnmodifiableMap(Function.identity(), library::findOrThrow));
    }

    private static @Nullable Libcrypto load() {
        try {
            return new Libcrypto(SymbolLookup.libraryLookup("libcrypto.so.3", Arena.global()));
        } catch (IllegalArgumentException | NoSuchElementException missing) {
            return null;
        }
    }

    /** Reads a private key in PKCS #8. The caller frees it by {@link #freeKey}. */
    long readKey(byte[] encoded) throws InvalidKeyException {
        try (NativeBuffer bytes = NativeBuffer.copyOf(encoded);
                NativeBuffer pointer = NativeBuffer.confined(Long.BYTES)) {
            Memory.putLong(pointer.address(), bytes.address());
            long key = call("d2i_AutoPrivateKey", 0, pointer.address(), encoded.length);
            if (key == 0) {
                call("ERR_clear_error");
                throw new InvalidKeyException("OpenSSL cannot read the key");
            }
            return key;
        }
    }

    void freeKey(long key) {
        call("EVP_PKEY_free", key);
    }

    /**
     * Signs a digest. Several threads may use one key at the same time.
     *
     * @param hash the digest's algorithm, such as SHA256
     * @param saltBytes of the padding PSS, or {@link #NO_SALT}
     * @param keyBytes length of the key's modulus
     */
    byte[] sign(long key, int keyBytes, String hash, byte[] digest, int saltBytes) throws SignatureException {
        long context = call("EVP_PKEY_CTX_new", key, 0);
        try (NativeBuffer name = NativeBuffer.copyOf(hash + "\0");
                NativeBuffer input = NativeBuffer.copyOf(digest);
                NativeBuffer length = NativeBuffer.confined(Long.BYTES);
                NativeBuffer output = NativeBuffer.confined(keyBytes)) {
            long algorithm = call("EVP_get_digestbyname", name.address());
            Memory.putLong(length.address(), keyBytes);
            boolean pss = saltBytes != NO_SALT;
            boolean signed = context != 0
                    && algorithm != 0
                    && succeeds("EVP_PKEY_sign_init", context)
                    && succeeds(
                            "EVP_PKEY_CTX_set_rsa_padding", context, pss ? RSA_PKCS1_PSS_PADDING : RSA_PKCS1_PADDING)
                    && succeeds("EVP_PKEY_CTX_set_signature_md", context, algorithm)
                    && (!pss || succeeds("EVP_PKEY_CTX_set_rsa_pss_saltlen", context, saltBytes))
                    && succeeds(
                            "EVP_PKEY_sign",
                            context,
                            output.address(),
                            length.address(),
                            input.address(),
                            digest.length);
            if (!signed) {
                call("ERR_clear_error");
                throw new SignatureException("OpenSSL refuses to sign with " + hash);
            }
            return output.toArray();
        } finally {
            call("EVP_PKEY_CTX_free", context);
        }
    }

    private boolean succeeds(String function, long... arguments) {
        return (int) call(function, arguments) > 0;
    }

    private long call(String function, long... arguments) {
        long[] all = Arrays.copyOf(arguments, 5);
        MemorySegment code = Objects.requireNonNull(functions.get(function));
        return NativeCall.callWithoutErrno(code, all[0], all[1], all[2], all[3], all[4]);
    }
}
