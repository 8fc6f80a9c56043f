package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays 100 seeds of the {@link DeploymentScenario}, or those chosen as {@link DeploymentSeeds} describes. */
@Tag("long")
@Tag("seeds")
class DeploymentScenarioTests {

    @Test
    void nothingAcknowledgedIsLost() {
        DeploymentSeeds seeds = new DeploymentSeeds();

        assertThat(seeds.playChosen()).isEmpty();
        assertThat(seeds.counts().acknowledged()).isPositive();
    }
}
