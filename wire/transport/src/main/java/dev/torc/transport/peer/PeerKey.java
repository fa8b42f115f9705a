package dev.torc.transport.peer;

import dev.torc.text.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1GeneralizedTime;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.math.ec.custom.sec.SecP256R1Curve;
import org.jspecify.annotations.Nullable;

/**
 * The TLS identity that all processes with the same cluster password share. HKDF (RFC 5869) turns the password into a
 * P-256 key pair, as in FIPS 186-5, A.2.1. Peers trust exactly that public key, so its self-signed certificate needs no
 * authority, host name or renewal.
 *
 * <p>The derivation is part of the protocol between versions, and must not change.
 */
public final class PeerKey {
    /** The length of every {@link #name}. */
    static final int NAME_LENGTH = 42;

    private static final String NAME_PREFIX = "torc-peer/";
    private static final byte[] PURPOSE = "torc peer key 1".getBytes(StandardCharsets.US_ASCII);

    /** The 64 bits beyond the curve's order make the bias of the reduction negligible. */
    private static final int SEED_BYTES = 40;

    private static final int CACHED_MAX = 16;
    private static final Map<String, PeerKey> CACHE = new ConcurrentHashMap<>();

    private final PrivateKey privateKey;
    private final X509Certificate certificate;
    private final String name;
    private @Nullable SSLContext context;

    private PeerKey(String password) throws GeneralSecurityException, IOException {
        byte[] seed = KDF.getInstance("HKDF-SHA256")
                .deriveData(HKDFParameterSpec.ofExtract()
                        .addIKM(password.getBytes(StandardCharsets.UTF_8))
                        .thenExpand(PURPOSE, SEED_BYTES));
        AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
        named.init(new ECGenParameterSpec("secp256r1"));
        ECParameterSpec curve = named.getParameterSpec(ECParameterSpec.class);
        BigInteger scalar = new BigInteger(1, seed)
                .mod(curve.getOrder().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        KeyFactory keys = KeyFactory.getInstance("EC");
        PublicKey publicKey = keys.generatePublic(new ECPublicKeySpec(multiply(curve.getGenerator(), scalar), curve));
        privateKey = keys.generatePrivate(new ECPrivateKeySpec(scalar, curve));
        certificate = selfSigned(publicKey, privateKey);
        name = (NAME_PREFIX + Digests.hex("SHA-256", publicKey.getEncoded())).substring(0, NAME_LENGTH);
    }

    /** @param password must not be empty */
    public static PeerKey of(String password) {
        if (CACHE.size() > CACHED_MAX) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(password, _ -> {
            try {
                return new PeerKey(password);
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("this Java lacks HKDF or P-256", e);
            }
        });
    }

    private static ECPoint multiply(ECPoint point, BigInteger scalar) {
        var product = new FixedPointCombMultiplier()
                .multiply(new SecP256R1Curve().createPoint(point.getAffineX(), point.getAffineY()), scalar)
                .normalize();
        return new ECPoint(
                product.getAffineXCoord().toBigInteger(),
                product.getAffineYCoord().toBigInteger());
    }

    private static X509Certificate selfSigned(PublicKey publicKey, PrivateKey privateKey)
            throws GeneralSecurityException, IOException {
        X500Name subject = X500Name.getInstance(new X500Principal("CN=Torc peer").getEncoded());
        AlgorithmIdentifier algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(BigInteger.ONE));
        fields.setSignature(algorithm);
        fields.setIssuer(subject);
        fields.setSubject(subject);
        fields.setStartDate(new Time(new ASN1GeneralizedTime("19700101000000Z")));
        fields.setEndDate(new Time(new ASN1GeneralizedTime("99991231235959Z"))); // RFC 5280's "never"
        fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()));
        TBSCertificate content = fields.generateTBSCertificate();
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(privateKey);
        signer.update(content.getEncoded());
        byte[] encoded =
                new DERSequence(new ASN1Encodable[] {content, algorithm, new DERBitString(signer.sign())}).getEncoded();
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /** Returns a digest of the public key, by which a client chooses between the keys of a rotation. */
    public String name() {
        return name;
    }

    public PrivateKey privateKey() {
        return privateKey;
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** Returns the JDK's TLS for links that have agreed on this key before the handshake. */
    public synchronized SSLContext context() {
        if (context == null) {
            context = KeyMaterial.of(new PeerKeyManager(_ -> this, null), new PeerTrustManager(_ -> this, null))
                    .context();
        }
        return context;
    }

    /** Whether a certificate has this key's public half. A handshake proves that its sender has the private half. */
    public boolean matches(Certificate presented) {
        return certificate.getPublicKey().equals(presented.getPublicKey());
    }
}
