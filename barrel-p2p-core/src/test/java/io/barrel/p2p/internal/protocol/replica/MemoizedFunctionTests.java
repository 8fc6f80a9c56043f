package io.barrel.p2p.internal.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoizedFunctionTests {

    private final List<String> calls = new ArrayList<>();
    private final MemoizedFunction<String, Integer> lengths = new MemoizedFunction<>(this::length);

    private int length(String text) {
        calls.add(text);
        if (text.isEmpty()) {
            throw new IllegalArgumentException("there is no text");
        }
        return text.length();
    }

    @Test
    void functionIsCalledOnceForTheSameArgumentInARow() {
        assertThat(lengths.apply("one")).isEqualTo(3);
        assertThat(lengths.apply("one")).isEqualTo(3);
        assertThat(lengths.apply("three")).isEqualTo(5);
        assertThat(lengths.apply("one")).isEqualTo(3);
        assertThat(calls).containsExactly("one", "three", "one");
    }

    @Test
    void primedResultIsNotComputed() {
        lengths.prime("one", 3);
        assertThat(lengths.apply("one")).isEqualTo(3);
        assertThat(calls).isEmpty();
    }

    @Test
    void failureIsNotCached() {
        for (int time = 0; time < 2; time++) {
            assertThatExceptionOfType(IllegalArgumentException.class).isThrownBy(() -> lengths.apply(""));
        }
        assertThat(calls).hasSize(2);
    }
}
