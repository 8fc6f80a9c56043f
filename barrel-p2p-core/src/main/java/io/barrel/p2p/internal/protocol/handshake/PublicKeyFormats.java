package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.internal.shaded.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Parses a public key in its common formats: 32 raw bytes, Base64 of them, or the DER and PEM that other tools write
 * (RFC 8410). Private keys are recognized as far as their format shows it.
 */
public final class PublicKeyFormats {

    private static final String PUBLIC = "PUBLIC KEY";

    /** What precedes the raw key in DER. */
    private static final byte[] PUBLIC_DER = HexFormat.of().parseHex("302a300506032b6570032100");

    private static final byte[] PRIVATE_DER = HexFormat.of().parseHex("302e020100300506032b657004220420");
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9A-Fa-f]{64}");
    private static final Pattern BLANKS = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}]");

    private PublicKeyFormats() {}

    /**
     * The key in a file.
     *
     * @throws MalformedInputException saying what the file holds instead
     */
    public static PublicKey parse(byte[] content) {
        PublicKey key = read(content);
        try {
            new Ed25519PublicKeyParameters(key.bytes());
            return key;
        } catch (IllegalArgumentException notOnTheCurve) {
            throw new MalformedInputException(
                    (content.length == PublicKey.LENGTH ? "its 32 bytes are" : "what it holds, as Base64 or in DER, is")
                            + " not an Ed25519 public key; is it the private one?",
                    notOnTheCurve);
        }
    }

    private static PublicKey read(byte[] content) {
        if (content.length == PublicKey.LENGTH
                || startsWith(content, PUBLIC_DER)
                || startsWith(content, PRIVATE_DER)
                || isSeedAndPublicKey(content)) {
            return ofBytes(content);
        }
        String text = Pem.ascii(content);
        boolean binary = text.isEmpty() || text.chars().anyMatch(c -> c < ' ' && !Character.isWhitespace(c));
        return binary && !text.contains("-----BEGIN ") ? ofBytes(content) : parse(text);
    }

    /**
     * The key of a text.
     *
     * @throws MalformedInputException saying what the text holds instead
     */
    public static PublicKey parse(String text) {
        if (text.contains("-----BEGIN ")) {
            if (text.contains("PRIVATE KEY-----")) {
                throw privateKey();
            }
            return ofBytes(Pem.decode(PUBLIC, text));
        }
        String characters = BLANKS.matcher(UserText.value(text)).replaceAll("");
        if (FINGERPRINT.matcher(characters).matches()) {
            throw new MalformedInputException(
                    "64 hex digits are a fingerprint; use identity.publicKey of that node's /actuator/p2p/auth");
        }
        try {
            return ofBytes(
                    Base64.getDecoder().decode(characters.replace('-', '+').replace('_', '/')));
        } catch (MalformedInputException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new MalformedInputException("a public key is given as Base64 of its 32 bytes", e);
        }
    }

    private static PublicKey ofBytes(byte[] bytes) {
        if (startsWith(bytes, PRIVATE_DER) || isSeedAndPublicKey(bytes)) {
            throw privateKey();
        }
        byte[] raw = startsWith(bytes, PUBLIC_DER) ? Arrays.copyOfRange(bytes, PUBLIC_DER.length, bytes.length) : bytes;
        return PublicKey.of(raw);
    }

    /** Whether the candidate is the private half of the public key. Its form alone does not show that. */
    static boolean isPrivateHalf(PublicKey candidate, PublicKey publicKey) {
        return NodeIdentity.ofSeed(candidate.bytes()).publicKey().equals(publicKey);
    }

    /** The form in which libsodium keeps a private key. */
    private static boolean isSeedAndPublicKey(byte[] content) {
        return content.length == 2 * PublicKey.LENGTH
                && Arrays.equals(
                        NodeIdentity.ofSeed(Arrays.copyOf(content, NodeIdentity.SEED_LENGTH))
                                .publicKey()
                                .bytes(),
                        Arrays.copyOfRange(content, NodeIdentity.SEED_LENGTH, content.length));
    }

    private static boolean startsWith(byte[] content, byte[] prefix) {
        return content.length == prefix.length + PublicKey.LENGTH
                && Arrays.equals(content, 0, prefix.length, prefix, 0, prefix.length);
    }

    private static MalformedInputException privateKey() {
        return new MalformedInputException(
                "it is a private key: delete it here, rotate the identity of its node, and use the new node.pub");
    }
}
