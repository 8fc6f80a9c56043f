package io.barrel.p2p.security;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.protocol.handshake.CertificateGenerator;
import io.barrel.p2p.internal.protocol.handshake.Fingerprint;
import io.barrel.p2p.internal.protocol.handshake.Pem;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The TLS certificate of a node with its private key: ECDSA on P-256, self-signed unless it was created elsewhere. It
 * serves encryption only; a node is identified by its {@code NodeIdentity}. Immutable, thread-safe.
 */
public final class NodeCertificate {

    /** The default validity of a certificate: longer than a node lives, because trust does not depend on dates. */
    public static final Duration DEFAULT_VALIDITY = Duration.ofDays(3650);

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public static final String ALGORITHM = "SHA256withECDSA";

    private static final String RSA_ALGORITHM = "SHA256withRSA";
    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public static final String CURVE = "secp256r1";

    private static final int MIN_RSA_BITS = 2_048;
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";

    private final PrivateKey privateKey;
    private final X509Certificate x509;
    private final byte[] der;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public NodeCertificate(PrivateKey privateKey, X509Certificate x509) {
        this.privateKey = privateKey;
        this.x509 = x509;
        try {
            this.der = x509.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new MalformedInputException("the certificate cannot be encoded", e);
        }
    }

    /**
     * A new certificate and key.
     *
     * @param node its subject; a name longer than 64 characters is cut there
     * @param now its validity begins a day earlier
     * @param validity how long from now it is valid
     */
    public static NodeCertificate generate(NodeId node, Instant now, Duration validity, SecureRandom random) {
        return CertificateGenerator.generate(node, now, validity, random);
    }

    /**
     * A certificate that was created elsewhere, with its private key. Who signed it and when it expires does not
     * matter.
     *
     * @throws MalformedInputException if they do not belong together, or cannot be used: the key must be an EC key on
     *     P-256 or an RSA key of at least 2,048 bits that can be read, and be allowed to sign
     */
    public static NodeCertificate of(PrivateKey privateKey, X509Certificate x509) {
        requireUsable(x509.getPublicKey());
        boolean @Nullable [] usage = x509.getKeyUsage();
        if (usage != null && !usage[0]) {
            throw new MalformedInputException("its key usage does not allow digital signatures");
        }
        if (!x509.getPublicKey().getAlgorithm().equals(privateKey.getAlgorithm())) {
            throw new MalformedInputException("the private key does not belong to the certificate");
        }
        byte @Nullable [] encoded = privateKey.getEncoded();
        if (encoded == null) {
            throw new MalformedInputException("the private key cannot be read, as in a hardware module");
        }
        NodeCertificate joined = join(privateKey, x509);
        if (joined == null) {
            throw new MalformedInputException("the private key does not belong to the certificate");
        }
        return joined;
    }

    private static void requireUsable(java.security.PublicKey key) {
        boolean usable = (key instanceof ECPublicKey ec && isP256(ec))
                || (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() >= MIN_RSA_BITS);
        if (!usable) {
            throw new MalformedInputException("its key must be an EC key on P-256 or an RSA key of at least "
                    + MIN_RSA_BITS + " bits, found " + key.getAlgorithm());
        }
    }

    private static boolean isP256(ECPublicKey key) {
        try {
            AlgorithmParameters p256 = AlgorithmParameters.getInstance("EC");
            p256.init(new ECGenParameterSpec(CURVE));
            ECParameterSpec expected = p256.getParameterSpec(ECParameterSpec.class);
            return expected.getCurve().equals(key.getParams().getCurve())
                    && expected.getGenerator().equals(key.getParams().getGenerator());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has P-256", e);
        }
    }

    /**
     * The certificate of a PEM file.
     *
     * @hidden
     */
    @InternalApi
    public static X509Certificate parseCertificate(byte[] pem) {
        try {
            X509Certificate x509 = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(Pem.decode(CERTIFICATE, pem)));
            if (!"EC".equals(x509.getPublicKey().getAlgorithm())) {
                throw new MalformedInputException("its key must be an EC key, found "
                        + x509.getPublicKey().getAlgorithm());
            }
            return x509;
        } catch (CertificateException e) {
            throw new MalformedInputException("the block is not an X.509 certificate", e);
        }
    }

    /**
     * The private key of a PEM file. No part of it appears in an exception.
     *
     * @hidden
     */
    @InternalApi
    public static PrivateKey parsePrivateKey(byte[] pem) {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(Pem.decode(PRIVATE_KEY, pem)));
        } catch (GeneralSecurityException e) {
            throw new MalformedInputException("the block is not a PKCS#8 EC private key");
        }
    }

    /**
     * Combines a private key and a certificate; null if the key does not belong to the certificate.
     *
     * @hidden
     */
    @InternalApi
    public static @Nullable NodeCertificate join(PrivateKey privateKey, X509Certificate x509) {
        return belongTogether(privateKey, x509) ? new NodeCertificate(privateKey, x509) : null;
    }

    private static boolean belongTogether(PrivateKey privateKey, X509Certificate x509) {
        byte[] message = "does this key belong to this certificate?".getBytes(StandardCharsets.UTF_8);
        try {
            boolean rsa = x509.getPublicKey() instanceof RSAPublicKey;
            Signature signer = Signature.getInstance(rsa ? RSA_ALGORITHM : ALGORITHM);
            signer.initSign(privateKey);
            signer.update(message);
            byte[] signature = signer.sign();
            signer.initVerify(x509.getPublicKey());
            signer.update(message);
            return signer.verify(signature);
        } catch (SignatureException | InvalidKeyException e) {
            return false; // keys of different kinds or curves
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has ECDSA and RSA", e);
        }
    }

    /** The private key. */
    public PrivateKey privateKey() {
        return privateKey;
    }

    /** The certificate. */
    public X509Certificate x509() {
        return x509;
    }

    /** SHA-256 of the certificate's DER, lower-case hex. */
    public String fingerprint() {
        return Fingerprint.of(der);
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public byte[] certificatePem() {
        return Pem.encode(CERTIFICATE, der);
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public byte[] privateKeyPem() {
        return Pem.encode(PRIVATE_KEY, privateKey.getEncoded());
    }

    @Override
    public String toString() {
        return "NodeCertificate[" + fingerprint() + "]";
    }
}
