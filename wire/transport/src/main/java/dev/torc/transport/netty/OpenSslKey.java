package dev.torc.transport.netty;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.RSAKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's RSA key that signs by the system's OpenSSL. The signature is the largest part of a handshake. OpenSSL
 * needs a third of the JDK's time for it, and needs no compiler first.
 *
 * <p>The key shows no private numbers, like one in a hardware module. So the JDK's own providers pass it over, and TLS
 * finds {@link OpenSslSignature}.
 */
final class OpenSslKey implements PrivateKey, RSAKey {
    private static final Logger LOG = LoggerFactory.getLogger(OpenSslKey.class);
    private static final Cleaner CLEANER = Cleaner.create();

    private final Libcrypto library;
    private final long address;
    private final BigInteger modulus;

    private OpenSslKey(Libcrypto library, RSAPrivateKey key) throws InvalidKeyException {
        long read = library.readKey(key.getEncoded());
        this.library = library;
        this.address = read;
        this.modulus = key.getModulus();
        CLEANER.register(this, () -> library.freeKey(read));
    }

    /** Returns null if the key is not RSA, if the system has no OpenSSL 3, or if that fails to sign with the key. */
    static @Nullable OpenSslKey of(PrivateKey key, PublicKey ofCertificate) {
        if (!(key instanceof RSAPrivateKey rsa) || !key.getAlgorithm().equals("RSA")) {
            return null;
        }
        Libcrypto library = Libcrypto.SYSTEM;
        if (library == null) {
            LOG.info("New TLS connections would cost less if this system had libcrypto.so.3");
            return null;
        }
        try {
            OpenSslKey made = new OpenSslKey(library, rsa);
            OpenSslSignature.register();
            made.prove(ofCertificate);
            return made;
        } catch (GeneralSecurityException e) {
            LOG.info("TLS handshakes are signed by Java, not by OpenSSL: {}", e.getMessage());
            return null;
        }
    }

    /** Signs as TLS 1.3 does, and has the JDK verify it. */
    private void prove(PublicKey ofCertificate) throws GeneralSecurityException {
        PSSParameterSpec padding = new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, 1);
        Signature signer = Signature.getInstance(OpenSslSignature.PSS);
        signer.initSign(this);
        signer.setParameter(padding);
        Signature verifier = Signature.getInstance(OpenSslSignature.PSS);
        verifier.initVerify(ofCertificate);
        verifier.setParameter(padding);
        if (!verifier.verify(signer.sign())) {
            throw new SignatureException("its signature is wrong");
        }
    }

    /** Signs like {@link Libcrypto#sign}. */
    byte[] sign(String hash, byte[] digest, int saltBytes) throws SignatureException {
        try {
            return library.sign(address, Math.ceilDiv(modulus.bitLength(), Byte.SIZE), hash, digest, saltBytes);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public BigInteger getModulus() {
        return modulus;
    }

    @Override
    public @Nullable AlgorithmParameterSpec getParams() {
        return null;
    }

    @Override
    public String getAlgorithm() {
        return "RSA";
    }

    @Override
    public @Nullable String getFormat() {
        return null;
    }

    @Override
    public byte @Nullable [] getEncoded() {
        return null;
    }
}
