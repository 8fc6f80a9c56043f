package io.barrel.p2p.internal.state.eviction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.wire.MalformedInputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyHashTests {

    /** As the reference implementation of XXH3 has it for no bytes: nodes of all releases must agree. */
    @Test
    void hashIsThatOfOtherNodes() {
        assertThat(KeyHash.of("")).hasToString("99aa06d3014798d86001c324468d497f");
        assertThat(KeyHash.of("1")).isNotEqualTo(KeyHash.of("2"));
    }

    @Test
    void evictionIsReadAsItWasWritten() {
        Eviction one = new Eviction("a/b", KeyHash.of("1"));
        assertThat(Eviction.of(one.subject())).isEqualTo(one);
        assertThat(Eviction.of("a/b/")).isEqualTo(Eviction.ofAll("a/b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "/", "a/1", "a/0000000000000000000000000000000g"})
    void invalidEvictionIsRefused(String subject) {
        assertThatThrownBy(() -> Eviction.of(subject)).isInstanceOf(MalformedInputException.class);
    }
}
