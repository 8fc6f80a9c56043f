package io.barrel.p2p.internal.base.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The first letter of an element is its owner. */
class FairQueueTests {

    private final FairQueue<String> queue = new FairQueue<>(element -> element.charAt(0));

    private void add(String... elements) {
        Stream.of(elements).forEach(queue::add);
    }

    private List<String> all() {
        return Stream.generate(queue::poll).takeWhile(Objects::nonNull).toList();
    }

    @Test
    void ownersAreServedRoundRobinAndKeepTheirOrder() {
        add("a1", "a2", "a3", "b1", "c1", "b2");

        assertThat(queue.isEmpty()).isFalse();
        assertThat(all()).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void elementsAreRemovedOutOfOrder() {
        add("a1", "a2", "b1", "c1");

        assertThat(queue.remove("b1")).isTrue();
        assertThat(queue.remove("b1")).isFalse();
        assertThat(queue.poll(element -> element.endsWith("2"))).isEqualTo("a2");
        assertThat(queue.poll(element -> element.endsWith("2"))).isNull();
        add("b2");

        assertThat(all()).containsExactly("a1", "c1", "b2");
    }

    @Test
    void isEmptyWhenTheLastIsRemoved() {
        add("a1");

        queue.remove("a1");

        assertThat(queue.isEmpty()).isTrue();
    }
}
