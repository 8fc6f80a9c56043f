package io.barrel.p2p.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeFileNameTests {

    private static NodeId node(Inputs inputs) {
        return NodeId.of(part(inputs) + "@" + part(inputs));
    }

    /** Few letters in both cases, so that names often differ in case only. */
    private static String part(Inputs inputs) {
        String text = inputs.string("aAbB_", 1, 3).repeat(inputs.oneOf(List.of(1, 20, 60)));
        return text.substring(0, Math.min(text.length(), 126)) + inputs.string("aA.-_", 0, 1);
    }

    @Property
    void noTwoNodesShareAFileEvenOnACaseInsensitiveFileSystem(Inputs inputs) {
        NodeId one = node(inputs);
        NodeId other = node(inputs);
        String first = one.fileName().toLowerCase(Locale.ROOT);
        String second = other.fileName().toLowerCase(Locale.ROOT);
        assertThat(first.equals(second)).isEqualTo(one.equals(other));
    }

    @Property
    void manyNodesHaveAsManyFiles(Inputs inputs) {
        List<NodeId> nodes = inputs.list(0, 50, () -> node(inputs));
        Map<String, NodeId> byFile = new HashMap<>();
        for (NodeId node : nodes) {
            NodeId other = byFile.putIfAbsent(node.fileName(), node);
            assertThat(other).isIn(null, node);
        }
    }

    @Property
    void aFileNameIsShortAndStaysInItsDirectory(Inputs inputs) {
        NodeId node = node(inputs);
        assertThat(node.fileName())
                .hasSizeLessThanOrEqualTo(200)
                .matches("[a-z0-9_][a-z0-9_.@~-]*")
                .isLowerCase();
    }

    @Test
    void shortLowerCaseNamesAreKeptAndOthersHashed() throws NoSuchAlgorithmException {
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        String longest = "n".repeat(195) + "@host";
        assertThat(NodeId.of("orders@host-1").fileName()).isEqualTo("orders@host-1");
        assertThat(NodeId.of(longest).fileName()).isEqualTo(longest);
        assertThat(NodeId.of("n" + longest).fileName())
                .isEqualTo("n".repeat(150) + "~"
                        + HexFormat.of()
                                .formatHex(sha256.digest(("n" + longest).getBytes(StandardCharsets.US_ASCII)), 0, 16));
        assertThat(NodeId.of("Orders@host").fileName()).matches("orders@host~[0-9a-f]{32}");
    }

    @Test
    void noNodeNameLeadsOutOfTheDirectory() {
        for (String name :
                List.of("../x@h", "x@../h", "/etc/passwd@h", ".@h", "a@..", "a/b@h", "a\\b@h", "a@h\0", "~@h")) {
            assertThatExceptionOfType(MalformedInputException.class).isThrownBy(() -> NodeId.of(name));
        }
    }
}
