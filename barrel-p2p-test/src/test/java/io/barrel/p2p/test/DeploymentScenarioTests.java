package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays 100 seeds of the {@link DeploymentScenario}, or those chosen as {@link DeploymentSeeds} describes. */
@Tag("long")
@Tag("seeds")
class DeploymentScenarioTests {

    @ParameterizedTest
    @ValueSource(
            longs = {
                80, 124, 131, 171, 264, 368, 379, 417, 913, 1153, 1406, 1877, 3790, 4334, 4805, 5281, 6290, 6656, 7260,
                7513, 7942, 7990, 9009, 11720, 12304
            })
    void seedThatOnceFailedPasses(long seed) {
        assertThat(new DeploymentScenario(seed, DeploymentScenario.steps(seed)).violations())
                .isEmpty();
    }

    @Test
    void everyGuaranteeHolds() {
        DeploymentSeeds seeds = new DeploymentSeeds();

        assertThat(seeds.playChosen()).isEmpty();
        assertThat(seeds.counts().acknowledged()).isPositive();
    }
}
