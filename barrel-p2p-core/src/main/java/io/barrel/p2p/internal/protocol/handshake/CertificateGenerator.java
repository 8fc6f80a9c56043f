package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.shaded.bouncycastle.asn1.ASN1Encodable;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.ASN1Encoding;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.ASN1Integer;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.DERBitString;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.DERSequence;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x500.X500Name;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x500.X500NameBuilder;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x500.style.BCStyle;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.AlgorithmIdentifier;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.TBSCertificate;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.Time;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.wire.NodeId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;

/**
 * Generates the self-signed certificate of a node. A separate class, so that a node that has one need not load these
 * classes.
 *
 * <p>It uses the ASN.1 classes of {@code bcprov} rather than the builder of {@code bcpkix}, which would have to be
 * relocated too.
 */
public final class CertificateGenerator {

    /** Tolerates peers whose clock is behind. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    /** The upper bound of a common name: RFC 5280, appendix A.1, ub-common-name. */
    private static final int MAX_COMMON_NAME = 64;

    /** Below the 20 octets of RFC 5280, section 4.1.2.2. */
    private static final int SERIAL_BITS = 127;

    /** {@link NodeCertificate#ALGORITHM}, without parameters: RFC 5758, section 3.2. */
    private static final AlgorithmIdentifier ALGORITHM = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

    private CertificateGenerator() {}

    /** See {@link NodeCertificate#generate}. */
    public static NodeCertificate generate(NodeId node, Instant now, Duration validity, SecureRandom random) {
        String name = node.value();
        X500Name subject = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.CN, name.substring(0, Math.min(name.length(), MAX_COMMON_NAME)))
                .build();
        BigInteger serial = new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS - 1);
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(NodeCertificate.CURVE), random);
            KeyPair pair = generator.generateKeyPair();
            V3TBSCertificateGenerator content = new V3TBSCertificateGenerator();
            content.setSerialNumber(new ASN1Integer(serial));
            content.setSignature(ALGORITHM);
            content.setIssuer(subject);
            content.setStartDate(new Time(Date.from(now.minus(BACKDATED))));
            content.setEndDate(new Time(Date.from(now.plus(validity))));
            content.setSubject(subject);
            content.setSubjectPublicKeyInfo(
                    SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded()));
            return new NodeCertificate(
                    pair.getPrivate(), sign(content.generateTBSCertificate(), pair.getPrivate(), random));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java platform has ECDSA on P-256", e);
        }
    }

    /** RFC 5280, section 4.1.1. */
    private static X509Certificate sign(TBSCertificate content, PrivateKey key, SecureRandom random)
            throws GeneralSecurityException, IOException {
        Signature signer = Signature.getInstance(NodeCertificate.ALGORITHM);
        signer.initSign(key, random);
        signer.update(content.getEncoded(ASN1Encoding.DER));
        byte[] der = new DERSequence(new ASN1Encodable[] {content, ALGORITHM, new DERBitString(signer.sign())})
                .getEncoded(ASN1Encoding.DER);
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }
}
