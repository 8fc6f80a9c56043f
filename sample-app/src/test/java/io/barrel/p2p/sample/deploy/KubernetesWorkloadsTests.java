package io.barrel.p2p.sample.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.sample.deploy.KubernetesManifests.Workload;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import org.junit.jupiter.api.Test;

/** What the StatefulSet and the Deployment do differently, and what they must not. */
class KubernetesWorkloadsTests {

    private final KubernetesManifests set = new KubernetesManifests(Workload.STATEFUL_SET);
    private final KubernetesManifests deployment = new KubernetesManifests(Workload.DEPLOYMENT);

    @Test
    void statefulSetKeepsItsDataOnAVolumeThatItsUserMayWrite() {
        PodSecurityContext user = set.pod().getSecurityContext();

        assertThat(set.one(StatefulSet.class).getSpec().getServiceName()).isEqualTo("barrel-p2p-peers");
        assertThat(set.claims())
                .extracting(claim -> claim.getMetadata().getName())
                .containsExactly("data");
        assertThat(user.getFsGroup()).isEqualTo(user.getRunAsGroup());
        assertThat(user.getFsGroupChangePolicy()).isEqualTo("OnRootMismatch");
    }

    @Test
    void deploymentNeedsNoPersistentVolume() {
        assertThat(deployment.pod().getVolumes()).isNotEmpty().allMatch(volume -> volume.getEmptyDir() != null);
        assertThat(deployment.pod().getSecurityContext().getFsGroup()).isNull();
    }

    @Test
    void deploymentStopsAPodOnlyWhenOneNewPodIsReady() {
        DeploymentStrategy strategy = deployment.one(Deployment.class).getSpec().getStrategy();

        assertThat(strategy.getType()).isEqualTo("RollingUpdate");
        assertThat(strategy.getRollingUpdate().getMaxSurge()).isEqualTo(new IntOrString(1));
        assertThat(strategy.getRollingUpdate().getMaxUnavailable()).isEqualTo(new IntOrString(0));
    }

    @Test
    void bothRunTheSameContainer() {
        assertThat(deployment.container()).isEqualTo(set.container());
    }
}
