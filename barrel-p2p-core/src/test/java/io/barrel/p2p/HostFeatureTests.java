package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.HostFeature;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A broken probe would skip tests everywhere without anybody noticing. */
class HostFeatureTests {

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"IPV6_LOOPBACK", "BASH"})
    @EnabledOnOs(OS.LINUX)
    void featureOfEveryLinuxIsFound(HostFeature feature) {
        assertThat(feature.isPresent()).isTrue();
    }
}
