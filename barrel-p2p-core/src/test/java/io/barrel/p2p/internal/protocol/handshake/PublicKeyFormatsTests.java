package io.barrel.p2p.internal.protocol.handshake;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.internal.io.disk.FastTempDir;
import io.barrel.p2p.internal.io.keys.FileTrustStore;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PublicKeyFormatsTests {

    private static final byte[] SEED = new byte[NodeIdentity.SEED_LENGTH];
    private static final PublicKey KEY = NodeIdentity.ofSeed(SEED).publicKey();
    private static final String RAW = HexFormat.of().formatHex(KEY.bytes());
    private static final String PRIVATE_DER = "302e020100300506032b657004220420" + "00".repeat(32);

    private static String base64(String hex) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }

    static Stream<byte[]> forms() {
        String der = "302a300506032b6570032100" + RAW;
        String pem = "-----BEGIN PUBLIC KEY-----\r\n" + base64(der) + "\r\n-----END PUBLIC KEY-----\r\n";
        return Stream.of(
                KEY.bytes(),
                HexFormat.of().parseHex(der),
                base64(RAW).getBytes(UTF_8),
                base64(RAW).replace("=", "").getBytes(UTF_8),
                base64(der).getBytes(UTF_8),
                ("\uFEFF \"" + base64(RAW) + "\",\r\n").getBytes(UTF_8),
                ("\uFEFF" + base64(RAW) + "\r\n").getBytes(UTF_16LE),
                ("\u00A0" + base64(RAW) + "\u00A0").getBytes(ISO_8859_1),
                ("“" + base64(RAW) + "”").getBytes(UTF_8),
                pem.getBytes(UTF_8),
                pem.replace("\r\n", "").getBytes(UTF_8),
                pem.replace("\r\n", " ").getBytes(UTF_8),
                pem.replace("=", "").getBytes(UTF_8),
                ("Jörg’s node – office\n" + pem).getBytes(UTF_16),
                ("Köln\n" + pem + "Köln\n").getBytes(ISO_8859_1),
                ("\uFEFF" + pem).getBytes(UTF_16BE));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void everyFormOfAPublicKeyIsRead(byte[] form) {
        assertThat(PublicKeyFormats.parse(form)).isEqualTo(KEY);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void keyInTheTrustStoreIsKeptRaw(byte[] form, @TempDir(factory = FastTempDir.class) Path trusted)
            throws IOException {
        Path file = trusted.resolve("orders@host-1.pub");
        Files.write(file, form);
        FileTrustStore store = FileTrustStore.open(trusted, 10, Clock.systemUTC());

        assertThat(store.find(NodeId.of("orders@host-1"))).map(Pin::publicKey).hasValue(KEY);
        assertThat(file).hasBinaryContent(KEY.bytes());
    }

    @Test
    void base64MayHaveTheAlphabetOfUrls() {
        byte[] raw = HexFormat.of().parseHex("fbff".repeat(16));

        assertThat(PublicKey.ofBase64(Base64.getUrlEncoder().encodeToString(raw)))
                .isEqualTo(PublicKey.of(raw));
    }

    @Test
    void keyWithADamagedCharacterIsRefused() {
        String der = base64("302a300506032b6570032100" + RAW);
        for (String text : List.of(base64(RAW), "-----BEGIN PUBLIC KEY-----" + der + "-----END PUBLIC KEY-----")) {
            for (int i = 0; i < text.indexOf('='); i++) {
                for (char damage : "ä*\0".toCharArray()) {
                    byte[] damaged = text.getBytes(UTF_8);
                    damaged[i] = (byte) damage;
                    assertThatExceptionOfType(MalformedInputException.class)
                            .isThrownBy(() -> PublicKeyFormats.parse(damaged));
                }
            }
        }
    }

    @Test
    void privateKeyIsRefused() {
        assertRefused(
                "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEIA==\n-----END PRIVATE KEY-----", "private key");
        assertRefused(base64(PRIVATE_DER), "private key");
        assertRefused(base64("00".repeat(32) + RAW), "private key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no key", "AAAA", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA== me@host"})
    void anythingElseIsRefused(String text) {
        assertRefused(text, "32 bytes");
    }

    @Test
    void fingerprintIsNoKey() {
        assertRefused(KEY.fingerprint(), "are a fingerprint");
    }

    private static void assertRefused(String text, String reason) {
        assertThatExceptionOfType(MalformedInputException.class)
                .isThrownBy(() -> PublicKeyFormats.parse(text.getBytes(UTF_8)))
                .withMessageContaining(reason);
    }
}
