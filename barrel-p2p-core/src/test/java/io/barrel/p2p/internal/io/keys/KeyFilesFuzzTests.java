package io.barrel.p2p.internal.io.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.internal.protocol.handshake.Pem;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.security.PublicKey;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;

class KeyFilesFuzzTests {

    /** As a file, and as what a well-formed file holds. */
    @FuzzTest
    void successionRoundTrips(byte[] input) {
        DecoderContract.decoded(() -> SuccessionFile.parse(input)).ifPresent(chain -> {
            byte[] written = SuccessionFile.encode(chain);
            assertThat(SuccessionFile.encode(SuccessionFile.parse(written))).isEqualTo(written);
        });
    }

    @FuzzTest
    void certificateOrKeyIsReadOrMalformed(byte[] input) {
        for (byte[] file : new byte[][] {input, Pem.encode("CERTIFICATE", input)}) {
            DecoderContract.decoded(() -> NodeCertificate.parseCertificate(file));
        }
        for (byte[] file : new byte[][] {input, Pem.encode("PRIVATE KEY", input)}) {
            DecoderContract.decoded(() -> NodeCertificate.parsePrivateKey(file));
        }
        Optional<X509Certificate> certificate =
                DecoderContract.decoded(() -> NodeCertificate.parseCertificate(Pem.encode("CERTIFICATE", input)));
        Optional<PrivateKey> key =
                DecoderContract.decoded(() -> NodeCertificate.parsePrivateKey(Pem.encode("PRIVATE KEY", input)));
        certificate.ifPresent(x509 -> key.ifPresent(secret -> NodeCertificate.join(secret, x509)));
        assertThat(Pem.decode("X", Pem.encode("X", input))).isEqualTo(input);
    }

    @FuzzTest
    void journalOrKeyRoundTrips(byte[] input) {
        DecoderContract.decoded(() -> RotationJournal.parse(input))
                .ifPresent(journal ->
                        assertThat(RotationJournal.parse(journal.encode())).isEqualTo(journal));
        DecoderContract.decoded(() -> PublicKey.ofBase64(new String(input, StandardCharsets.ISO_8859_1)))
                .ifPresent(key -> assertThat(PublicKey.of(key.bytes())).isEqualTo(key));
    }
}
