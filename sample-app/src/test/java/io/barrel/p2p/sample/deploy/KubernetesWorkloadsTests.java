package io.barrel.p2p.sample.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.barrel.p2p.sample.deploy.KubernetesManifests.Workload;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the three sets of manifests do differently, and what they must not. */
class KubernetesWorkloadsTests {

    private final KubernetesManifests database = new KubernetesManifests(Workload.WITH_DATABASE);
    private final KubernetesManifests set = new KubernetesManifests(Workload.STATEFUL_SET);
    private final KubernetesManifests deployment = new KubernetesManifests(Workload.DEPLOYMENT);

    @Test
    void databaseNeedsNoServiceNoPersistentVolumeAndNoHealthSetting() {
        assertThat(database.objects()).hasExactlyElementsOfTypes(Deployment.class, PodDisruptionBudget.class);
        assertThat(database.pod().getVolumes()).allMatch(volume -> volume.getEmptyDir() != null);
        assertThat(database.environment("10.0.0.7"))
                .containsOnlyKeys(
                        "BARREL_P2P_JDBC_ENABLED",
                        "BARREL_P2P_LISTENPORT",
                        "BARREL_P2P_CLUSTERNAME",
                        "BARREL_P2P_DATADIR")
                .containsEntry(
                        "BARREL_P2P_LISTENPORT",
                        database.port("p2p").getContainerPort().toString());
    }

    @Test
    void podWithADatabaseWritesOnlyToItsEmptyDir() {
        assertThat(database.container().getVolumeMounts())
                .extracting(VolumeMount::getMountPath)
                .containsExactly("/tmp");
        assertThat(database.environment("10.0.0.7").get("BARREL_P2P_DATADIR")).startsWith("/tmp/");
    }

    @ParameterizedTest
    @EnumSource
    void podsHaveLimitsAReadOnlyRootAndNoToken(Workload workload) {
        KubernetesManifests manifests = new KubernetesManifests(workload);
        Container container = manifests.container();

        assertThat(manifests.pod().getAutomountServiceAccountToken()).isFalse();
        assertThat(container.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
        assertThat(container.getResources().getRequests()).containsKeys("cpu", "memory");
        assertThat(container.getResources().getLimits()).containsKey("memory");
        assertThat(manifests.pod().getVolumes())
                .allMatch(volume -> volume.getEmptyDir().getSizeLimit() != null);
    }

    /** A constraint of the pod's own would replace the scheduler's defaults. */
    @ParameterizedTest
    @EnumSource
    void podsAvoidEachOthersHostsAndThenZonesWithoutASpreadConstraint(Workload workload) {
        KubernetesManifests manifests = new KubernetesManifests(workload);

        assertThat(manifests.pod().getTopologySpreadConstraints()).isEmpty();
        assertThat(manifests
                        .pod()
                        .getAffinity()
                        .getPodAntiAffinity()
                        .getPreferredDuringSchedulingIgnoredDuringExecution())
                .extracting(
                        term -> term.getPodAffinityTerm().getTopologyKey(),
                        term -> term.getWeight(),
                        term -> term.getPodAffinityTerm().getLabelSelector().getMatchLabels())
                .containsExactly(
                        tuple("kubernetes.io/hostname", 100, manifests.selector()),
                        tuple("topology.kubernetes.io/zone", 50, manifests.selector()));
    }

    @Test
    void podsWithADatabaseAreEvictedLikeTheOthers() {
        assertThat(database.one(PodDisruptionBudget.class).getSpec())
                .isEqualTo(set.one(PodDisruptionBudget.class).getSpec());
    }

    /** The pods of the released StatefulSet have only the name label. */
    @Test
    void componentGivesTheStatefulSetTheHealthSettingsAndASecondServiceForAllItsPods() {
        KubernetesManifests waiting =
                new KubernetesManifests(Workload.STATEFUL_SET, KubernetesManifests.DIRECTORY, "wait-for-peers");

        assertThat(waiting.environment("10.0.0.7")).isEqualTo(deployment.environment("10.0.0.7"));
        assertThat(Stream.of("barrel-p2p-peers", "barrel-p2p-ready"))
                .extracting(name -> waiting.one(Service.class, name).getSpec().getSelector())
                .containsOnly(Map.of("app.kubernetes.io/name", "barrel-p2p"));
    }

    @Test
    void initContainerClosesTheDataDirectoryOfTheImageWithoutPrivileges() {
        KubernetesManifests restored =
                new KubernetesManifests(Workload.STATEFUL_SET, KubernetesManifests.DIRECTORY, "restored-volume");
        Container init = restored.pod().getInitContainers().get(0);

        assertThat(init.getCommand())
                .last(STRING)
                .endsWith("chmod -R go= "
                        + Dockerfile.read().image().environment().get("BARREL_P2P_DATADIR"));
        assertThat(init.getVolumeMounts())
                .containsExactly(set.container().getVolumeMounts().get(0));
        assertThat(init.getSecurityContext()).isEqualTo(set.container().getSecurityContext());
    }

    /** With a fixed node name, the peers would refuse a pod that has got a new volume. */
    @Test
    void statefulSetNeedsNoNodeNameAndNoHealthSetting() {
        assertThat(set.environment("10.0.0.7"))
                .containsOnlyKeys("BARREL_P2P_CLUSTERNAME", "BARREL_P2P_DISCOVERY_DNS_NAMES");
    }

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
    void podOfTheDeploymentNeedsOnePeerToBecomeReadyAndNoneToStaySo() {
        assertThat(deployment.environment("10.0.0.7"))
                .containsEntry("BARREL_P2P_HEALTH_MINIMUMPEERS", "1")
                .containsEntry("BARREL_P2P_HEALTH_READYDNSNAME", "barrel-p2p-ready")
                .containsEntry("BARREL_P2P_HEALTH_ISOLATED", "up");
    }

    @Test
    void secondHeadlessServiceListsThePeersThatAreReady() {
        assertThat(service("barrel-p2p-ready").getPublishNotReadyAddresses()).isNull();
        assertThat(service("barrel-p2p-ready"))
                .usingRecursiveComparison()
                .ignoringFields("publishNotReadyAddresses")
                .isEqualTo(service("barrel-p2p-peers"));
    }

    /** Pods from before the starter match the workload's selector, which is immutable. */
    @Test
    void onlyTheHeadlessServicesLeaveOutPodsWithoutTheStarter() {
        assertThat(deployment.selector()).containsOnlyKeys("app.kubernetes.io/name");
        assertThat(service("barrel-p2p").getSelector()).isEqualTo(deployment.selector());
        assertThat(service("barrel-p2p-peers").getSelector())
                .containsAllEntriesOf(deployment.selector())
                .hasSizeGreaterThan(deployment.selector().size());
    }

    @Test
    void containersOfTheSampleDifferOnlyInTheirVariables() {
        assertThat(deployment.container())
                .usingRecursiveComparison()
                .ignoringFields("env")
                .isEqualTo(set.container());
    }

    private ServiceSpec service(String name) {
        return deployment.one(Service.class, name).getSpec();
    }
}
