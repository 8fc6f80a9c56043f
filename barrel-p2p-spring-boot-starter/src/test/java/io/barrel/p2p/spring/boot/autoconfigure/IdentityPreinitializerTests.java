package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;
import org.springframework.core.io.support.SpringFactoriesLoader;

class IdentityPreinitializerTests {

    /** Spring Boot would not report a failure. */
    @Test
    void isFoundAndRuns() {
        assertThat(SpringFactoriesLoader.forDefaultResourceLocation().load(BackgroundPreinitializer.class))
                .filteredOn(IdentityPreinitializer.class::isInstance)
                .singleElement()
                .satisfies(found -> assertThatNoException().isThrownBy(found::preinitialize));
    }
}
