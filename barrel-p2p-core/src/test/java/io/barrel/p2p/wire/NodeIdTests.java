package io.barrel.p2p.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeIdTests {

    @Test
    void partsAreWhatIsBeforeAndAfterTheAt() {
        NodeId node = NodeId.of("orders-3f9a1c2e@app-7.internal");

        assertThat(node.name()).isEqualTo("orders-3f9a1c2e");
        assertThat(node.host()).isEqualTo("app-7.internal");
        assertThat(node).hasToString("orders-3f9a1c2e@app-7.internal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a@b", "_x@_y", "0@1", "x_1.y-2@10.0.0.5"})
    void acceptsWhatTheDesignAllows(String name) {
        assertThat(NodeId.of(name).value()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a",
                "@",
                "a@",
                "@b",
                "a@b@c",
                "-a@b",
                "a@.b",
                "a b@c",
                "a@b\n",
                "a/../b@c",
                "ä@b",
                "a@b\u0000",
                "..@b"
            })
    void refusesEverythingElseAndSaysTheForm(String name) {
        assertThatExceptionOfType(MalformedInputException.class)
                .isThrownBy(() -> NodeId.of(name))
                .withMessageContaining("name@host");
    }

    @Test
    void longestNameHas255Characters() {
        String longest = "n".repeat(127) + "@" + "h".repeat(127);

        assertThat(NodeId.of(longest).value()).hasSize(255);
        assertThatExceptionOfType(MalformedInputException.class).isThrownBy(() -> NodeId.of(longest + "h"));
    }

    private static boolean isName(String text) {
        try {
            return NodeId.of(text).value().equals(text);
        } catch (MalformedInputException e) {
            return false;
        }
    }

    @Property
    void formIsTheDocumentedOne(Inputs inputs) {
        String text = inputs.string("aZ0_.-@/", 0, 6);
        assertThat(isName(text)).isEqualTo(text.matches("[A-Za-z0-9_][A-Za-z0-9_.-]*@[A-Za-z0-9_][A-Za-z0-9_.-]*"));
    }

    @Property
    void anyTextIsANameOrRefusedWithAPrintableMessage(Inputs inputs) {
        String text = inputs.string();
        try {
            NodeId node = NodeId.of(text);
            assertThat(node.name() + "@" + node.host()).isEqualTo(text);
        } catch (MalformedInputException e) {
            assertThat(e.getMessage()).doesNotContainPattern("\\p{Cntrl}");
            // The text is cut before it is escaped, so an escape counts as one character.
            assertThat(String.valueOf(e.getMessage()).replaceAll("\\\\(u\\p{XDigit}{4}|.)", "?"))
                    .hasSizeLessThan(300);
        }
    }
}
