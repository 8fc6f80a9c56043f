package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.replica.PartConfig;
import org.junit.jupiter.api.Test;

class NodeSettingsTests {

    private record Tide(int metres) implements PartConfig {}

    private record Wind(int knots) implements PartConfig {}

    @Test
    void stateFindsItsOptionsByTypeOrUsesItsDefaults() {
        NodeSettings settings = TestNodes.settings(1, new Tide(2));

        assertThat(settings.options(Tide.class, new Tide(0))).isEqualTo(new Tide(2));
        assertThat(settings.options(Wind.class, new Wind(3))).isEqualTo(new Wind(3));
    }
}
