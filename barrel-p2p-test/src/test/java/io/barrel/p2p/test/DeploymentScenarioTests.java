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
                11, 66, 80, 124, 131, 171, 264, 368, 379, 417, 433, 440, 786, 913, 1153, 1406, 1423, 1877, 1906, 2371,
                2522, 2634, 3790, 4334, 4437, 4805, 5077, 5233, 5243, 5281, 5501, 5795, 5955, 6290, 6550, 6652, 6656,
                7260, 7262, 7513, 7942, 7990, 8354, 8374, 9009, 9816, 10280, 10315, 11720, 11758, 12304, 14494, 14545,
                14620, 14728, 15055, 15485, 17097, 17261, 18145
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
