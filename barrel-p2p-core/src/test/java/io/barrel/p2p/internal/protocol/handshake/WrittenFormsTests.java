package io.barrel.p2p.internal.protocol.handshake;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.internal.io.disk.FastTempDir;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.keys.FileTrustStore;
import io.barrel.p2p.internal.io.keys.NodeKeys;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every format and value that people write, in the forms in which editors, spreadsheets and secrets keep it:
 * docs/reference/configuration.md.
 */
class WrittenFormsTests {

    private static final NodeId NODE = NodeId.of("orders@host-1");

    /** What reads something that people wrote, and says what it understood. */
    private interface Reader {
        String read(byte[] content) throws IOException;
    }

    private record Format(String name, String clean, Reader reader) {

        boolean isKeyFile() {
            return name.matches(".+, (PEM|Base64)");
        }
    }

    @TempDir(factory = FastTempDir.class)
    private Path directory;

    private int files;

    private static Map<String, Function<String, byte[]>> forms() {
        Map<String, Function<String, byte[]>> forms = new LinkedHashMap<>();
        forms.put("byte order mark", text -> ("\uFEFF" + text).getBytes(UTF_8));
        forms.put("UTF-16 with mark", text -> ("\uFEFF" + text).getBytes(UTF_16LE));
        forms.put("UTF-16, big endian", text -> text.getBytes(UTF_16BE));
        forms.put("Windows line ends", text -> text.replace("\n", "\r\n").getBytes(UTF_8));
        forms.put("no last line end", text -> text.stripTrailing().getBytes(UTF_8));
        forms.put("blanks and tabs around lines", text -> each(text, " \t%s\t "));
        forms.put("no-break spaces", text -> each(text, "\u00A0%s\u00A0"));
        forms.put("zero-width spaces", text -> each(text, "\u200B%s"));
        forms.put("empty lines", text -> ("\n" + text + "\n\n").getBytes(UTF_8));
        forms.put("quotes", text -> each(text, "\"%s\""));
        forms.put("comma behind", text -> each(text, "%s,"));
        return forms;
    }

    private static byte[] each(String text, String form) {
        return text.lines()
                .map(form::formatted)
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(UTF_8);
    }

    private List<Format> formats() throws IOException {
        PublicKey key = NodeIdentity.ofSeed(new byte[NodeIdentity.SEED_LENGTH]).publicKey();
        NodeKeys.open(
                directory.resolve("keys"),
                directory.resolve("quic"),
                null,
                identity -> NODE,
                Clock.systemUTC(),
                new SecureRandom(),
                new SecureFiles());
        return List.of(
                new Format(
                        "topology file",
                        "10.0.0.7:9100\n# Büro\n10.0.0.8:9100\n",
                        content -> new StaticDiscovery(file("topology", content), 9_100)
                                .contacts()
                                .toString()),
                new Format(
                        "contact",
                        "orders@host-1:9100\n",
                        content ->
                                ContactSpec.parse(UserText.decode(content), 1).toString()),
                new Format("pinned key, Base64", Base64.getEncoder().encodeToString(key.bytes()) + "\n", this::pinned),
                new Format(
                        "pinned key, PEM",
                        new String(Pem.encode("PUBLIC KEY", concatenated(key)), UTF_8),
                        this::pinned),
                new Format(
                        "fingerprint in `auth.revokers`",
                        key.fingerprint() + "\n",
                        content -> AuthConfig.builder()
                                .revokers(List.of(UserText.decode(content)))
                                .build()
                                .revokers()
                                .toString()),
                new Format(
                        "certificate, PEM", Files.readString(directory.resolve("quic/node.crt")), this::certificate));
    }

    private static byte[] concatenated(PublicKey key) {
        byte[] der = new byte[44];
        byte[] head = {0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00};
        System.arraycopy(head, 0, der, 0, head.length);
        System.arraycopy(key.bytes(), 0, der, head.length, PublicKey.LENGTH);
        return der;
    }

    private Path file(String name, byte[] content) throws IOException {
        Path folder = Files.createDirectory(directory.resolve("written-" + files++));
        return Files.write(folder.resolve(name), content);
    }

    private String pinned(byte[] content) throws IOException {
        Path file = file("orders@host-1.pub", content);
        return FileTrustStore.open(requireNonNull(file.getParent()), 10, Clock.systemUTC())
                .pins()
                .get(0)
                .publicKey()
                .toString();
    }

    private String certificate(byte[] content) throws IOException {
        Path certificate = directory.resolve("quic/node.crt");
        byte[] clean = Files.readAllBytes(certificate);
        try {
            Files.write(certificate, content);
            return NodeKeys.open(
                            directory.resolve("keys"),
                            directory.resolve("quic"),
                            null,
                            identity -> NODE,
                            Clock.systemUTC(),
                            new SecureRandom(),
                            new SecureFiles())
                    .certificate()
                    .fingerprint();
        } finally {
            Files.write(certificate, clean);
        }
    }

    @Test
    void everyFormIsReadExceptUtf16OutsideKeyFiles() throws IOException {
        for (Format format : formats()) {
            String clean = format.reader().read(format.clean().getBytes(UTF_8));
            for (Map.Entry<String, Function<String, byte[]>> form : forms().entrySet()) {
                boolean refused = form.getKey().startsWith("UTF-16") && !format.isKeyFile();

                assertThat(result(format, form.getValue(), clean))
                        .as("%s with %s", format.name(), form.getKey())
                        .isEqualTo(refused ? "refused" : "read");
            }
        }
    }

    private static String result(Format format, Function<String, byte[]> form, String clean) {
        try {
            return format.reader().read(form.apply(format.clean())).equals(clean) ? "read" : "misread";
        } catch (IOException | RuntimeException refused) {
            return refused.toString().contains("save the file as UTF-8") ? "refused" : refused.toString();
        }
    }
}
