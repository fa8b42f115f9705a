package dev.torc.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.transport.TestCertificates;
import dev.torc.transport.TestCertificates.Identity;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenSslKeyTest {
    private static final byte[] MESSAGE = "a handshake".getBytes(StandardCharsets.US_ASCII);

    private Identity rsa;

    @BeforeEach
    void needsTheLibrary() throws Exception {
        assumeTrue(Libcrypto.SYSTEM != null, "this system has no libcrypto.so.3");
        rsa = TestCertificates.shared().get("renewed");
    }

    private void assertVerified(Signature signer, Signature verifier) throws Exception {
        signer.update(MESSAGE);
        verifier.update(MESSAGE);
        assertThat(verifier.verify(signer.sign())).isTrue();
        assertThat(signer.getProvider()).isNotEqualTo(verifier.getProvider());
    }

    private Signature signer(String algorithm) throws Exception {
        OpenSslKey key = OpenSslKey.of(rsa.key(), rsa.certificate().getPublicKey());
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        return signer;
    }

    private Signature verifier(String algorithm) throws Exception {
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(rsa.certificate().getPublicKey());
        return verifier;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHA224withRSA", "SHA256withRSA", "SHA384withRSA", "SHA512withRSA"})
    void theJdkVerifiesItsSignaturesOfTls12(String algorithm) throws Exception {
        assertVerified(signer(algorithm), verifier(algorithm));
    }

    @ParameterizedTest
    @ValueSource(ints = {256, 384, 512})
    void theJdkVerifiesItsSignaturesOfTls13(int bits) throws Exception {
        String hash = "SHA-" + bits;
        PSSParameterSpec padding = new PSSParameterSpec(hash, "MGF1", new MGF1ParameterSpec(hash), bits / 8, 1);
        Signature signer = signer(OpenSslSignature.PSS);
        Signature verifier = verifier(OpenSslSignature.PSS);
        signer.setParameter(padding);
        verifier.setParameter(padding);
        assertVerified(signer, verifier);
    }

    @Test
    void aKeyWhoseFirstSignatureIsWrongIsLeftToTheJdk() throws Exception {
        PublicKey other = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPublic();
        assertThat(OpenSslKey.of(rsa.key(), other)).isNull();
    }

    @Test
    void otherKindsOfKeysAreLeftToTheJdk() throws Exception {
        Identity curve = TestCertificates.shared().get("server");
        assertThat(OpenSslKey.of(curve.key(), curve.certificate().getPublicKey()))
                .isNull();
    }
}
