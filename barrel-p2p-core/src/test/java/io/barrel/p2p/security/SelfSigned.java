package io.barrel.p2p.security;

import io.barrel.p2p.internal.shaded.bouncycastle.asn1.ASN1Encodable;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.ASN1Integer;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.ASN1ObjectIdentifier;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.DERBitString;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.DERNull;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.DERSequence;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x500.X500Name;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.AlgorithmIdentifier;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.Extension;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.Extensions;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.TBSCertificate;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.Time;
import io.barrel.p2p.internal.shaded.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A certificate as others may make one, and its key. */
public record SelfSigned(PrivateKey key, X509Certificate x509) {

    /** Bits of the key usage: RFC 5280, section 4.2.1.3. */
    private static final int SIGNING = 0x80;

    private static final int KEY_ENCIPHERMENT = 0x20;

    private static final Map<String, AlgorithmIdentifier> SIGNATURES = Map.of(
            "SHA256withECDSA", new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.2.840.10045.4.3.2")),
            "SHA256withRSA",
                    new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.2.840.113549.1.1.11"), DERNull.INSTANCE),
            "Ed25519", new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.3.101.112")));

    /** With an EC key on that curve, which may sign. */
    public static SelfSigned ec(String curve) {
        return of("EC", new ECGenParameterSpec(curve), "SHA256withECDSA", SIGNING);
    }

    /** With an RSA key of so many bits, which may sign. */
    public static SelfSigned rsa(int bits) {
        return of("RSA", rsaOf(bits), "SHA256withRSA", SIGNING);
    }

    /** With an RSA key that may be used to encrypt keys only, as before TLS 1.3. */
    static SelfSigned encryptingOnly() {
        return of("RSA", rsaOf(2_048), "SHA256withRSA", KEY_ENCIPHERMENT);
    }

    static SelfSigned ed25519() {
        return of("Ed25519", null, "Ed25519", SIGNING);
    }

    private static RSAKeyGenParameterSpec rsaOf(int bits) {
        return new RSAKeyGenParameterSpec(bits, RSAKeyGenParameterSpec.F4);
    }

    private static SelfSigned of(String algorithm, @Nullable AlgorithmParameterSpec spec, String signature, int usage) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            if (spec != null) {
                generator.initialize(spec);
            }
            KeyPair pair = generator.generateKeyPair();
            X500Name name = new X500Name("CN=elsewhere");
            Instant now = Instant.now();
            V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
            fields.setSerialNumber(new ASN1Integer(now.toEpochMilli()));
            fields.setSignature(SIGNATURES.get(signature));
            fields.setIssuer(name);
            fields.setSubject(name);
            fields.setStartDate(new Time(Date.from(now.minusSeconds(60))));
            fields.setEndDate(new Time(Date.from(now.plusSeconds(3600))));
            fields.setSubjectPublicKeyInfo(
                    SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded()));
            fields.setExtensions(new Extensions(Extension.create(Extension.keyUsage, true, new DERBitString(usage))));
            TBSCertificate content = fields.generateTBSCertificate();
            Signature signer = Signature.getInstance(signature);
            signer.initSign(pair.getPrivate());
            signer.update(content.getEncoded());
            ASN1Encodable[] signed = {content, content.getSignature(), new DERBitString(signer.sign())};
            InputStream der = new ByteArrayInputStream(new DERSequence(signed).getEncoded());
            return new SelfSigned(pair.getPrivate(), (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(der));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
