package dev.torc.transport.netty;

import java.io.ByteArrayOutputStream;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One signature with an {@link OpenSslKey}, in the form in which the JDK's TLS asks for it. */
final class OpenSslSignature extends SignatureSpi {
    static final String PSS = "RSASSA-PSS";

    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private @Nullable OpenSslKey key;

    /** The JDK's name of the digest. Null for PSS until its parameters are set. */
    private @Nullable String hash;

    private int saltBytes = Libcrypto.NO_SALT;

    private OpenSslSignature(@Nullable String hash) {
        this.hash = hash;
    }

    /**
     * Adds the provider behind the JDK's own, unless it is there. It takes no other keys, so it changes nothing else.
     */
    static void register() {
        Security.addProvider(new Signatures());
    }

    /** All RSA signatures of TLS 1.2 and 1.3. */
    private static final class Signatures extends Provider {
        Signatures() {
            super("TorcOpenSsl", "1", "RSA signatures by the system's OpenSSL");
            offer(PSS, null);
            for (String bits : List.of("1", "224", "256", "384", "512")) {
                offer("SHA" + bits + "withRSA", "SHA-" + bits);
            }
        }

        private void offer(String algorithm, @Nullable String hash) {
            putService(new Service(this, "Signature", algorithm, OpenSslSignature.class.getName(), null, null) {
                @Override
                public boolean supportsParameter(Object parameter) {
                    return parameter instanceof OpenSslKey;
                }

                @Override
                public Object newInstance(Object ignored) {
                    return new OpenSslSignature(hash);
                }
            });
        }
    }

    @Override
    protected void engineInitSign(PrivateKey with) throws InvalidKeyException {
        if (!(with instanceof OpenSslKey ours)) {
            throw new InvalidKeyException("a key that OpenSSL does not have");
        }
        key = ours;
        message.reset();
    }

    @Override
    protected void engineSetParameter(AlgorithmParameterSpec padding) throws InvalidAlgorithmParameterException {
        if (!(padding instanceof PSSParameterSpec pss
                && pss.getMGFParameters() instanceof MGF1ParameterSpec mask
                && mask.getDigestAlgorithm().equals(pss.getDigestAlgorithm()))) {
            throw new InvalidAlgorithmParameterException(
                    padding + " (expected: PSS with one digest for message and mask)");
        }
        hash = pss.getDigestAlgorithm();
        saltBytes = pss.getSaltLength();
    }

    @Override
    @SuppressWarnings("deprecation") // the method is abstract
    protected void engineSetParameter(String name, Object value) {
        throw new InvalidParameterException(name);
    }

    @Override
    @SuppressWarnings("deprecation") // the method is abstract
    protected Object engineGetParameter(String name) {
        throw new InvalidParameterException(name);
    }

    @Override
    protected void engineUpdate(byte b) {
        message.write(b);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int offset, int length) {
        message.write(bytes, offset, length);
    }

    @Override
    protected byte[] engineSign() throws SignatureException {
        if (key == null || hash == null) {
            throw new SignatureException("the key or the padding is missing");
        }
        try {
            byte[] digest = MessageDigest.getInstance(hash).digest(message.toByteArray());
            return key.sign(hash.replace("-", ""), digest, saltBytes);
        } catch (NoSuchAlgorithmException e) {
            throw new SignatureException(e);
        } finally {
            message.reset();
        }
    }

    @Override
    protected void engineInitVerify(PublicKey with) throws InvalidKeyException {
        throw new InvalidKeyException("this provider only signs");
    }

    @Override
    protected boolean engineVerify(byte[] signature) throws SignatureException {
        throw new SignatureException("this provider only signs");
    }
}
