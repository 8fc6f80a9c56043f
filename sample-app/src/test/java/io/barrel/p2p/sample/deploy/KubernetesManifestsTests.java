package io.barrel.p2p.sample.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.sample.deploy.KubernetesManifests.Workload;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** The sample's manifests are valid, fit each other and fit the image. */
@ParameterizedClass
@EnumSource(names = {"STATEFUL_SET", "DEPLOYMENT"})
class KubernetesManifestsTests {

    private static final String COOKIE = "BARREL_P2P_COOKIE";

    private final Workload workload;
    private final KubernetesManifests manifests;
    private final Dockerfile.Stage image = Dockerfile.read().image();

    KubernetesManifestsTests(Workload workload) {
        this.workload = workload;
        this.manifests = new KubernetesManifests(workload);
    }

    @Test
    void everyManifestIsAppliedAndRead() throws IOException {
        try (Stream<Path> files = Files.list(workload.directory())) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".yaml")))
                    .filteredOn(name -> !name.equals("kustomization.yaml"))
                    .containsExactlyInAnyOrderElementsOf(Stream.of("resources", "configurations")
                            .map(manifests.kustomization()::path)
                            .flatMap(list -> DeployFiles.strings(list).stream())
                            .filter(resource -> !resource.startsWith("../"))
                            .toList());
        }
        assertThat(manifests.objects())
                .extracting(HasMetadata::getKind)
                .containsOnly("Service", workload.kind, "PodDisruptionBudget", "NetworkPolicy");
        assertThat(manifests.objects())
                .extracting(
                        object -> object.getKind() + "/" + object.getMetadata().getName())
                .doesNotHaveDuplicates();
    }

    @Test
    void everySelectorFindsThePods() {
        Map<String, String> pods = manifests.podLabels();
        NetworkPolicy policy = manifests.one(NetworkPolicy.class);

        assertThat(Stream.of(
                        manifests.selector(),
                        manifests.one(Service.class).getSpec().getSelector(),
                        peers().getSpec().getSelector(),
                        manifests
                                .one(PodDisruptionBudget.class)
                                .getSpec()
                                .getSelector()
                                .getMatchLabels(),
                        policy.getSpec().getPodSelector().getMatchLabels(),
                        policy.getSpec()
                                .getIngress()
                                .get(0)
                                .getFrom()
                                .get(0)
                                .getPodSelector()
                                .getMatchLabels(),
                        policy.getSpec()
                                .getEgress()
                                .get(0)
                                .getTo()
                                .get(0)
                                .getPodSelector()
                                .getMatchLabels()))
                .allSatisfy(selector -> assertThat(pods).isNotEmpty().containsAllEntriesOf(selector));
    }

    @Test
    void portsAreThoseOfTheImage() {
        assertThat(manifests.port("p2p").getContainerPort())
                .isEqualTo(Integer.valueOf(image.environment().get("BARREL_P2P_LISTENPORT")));
        assertThat(manifests.port("p2p").getProtocol()).isEqualTo("UDP");
        assertThat(manifests.port("http").getContainerPort())
                .isEqualTo(Integer.valueOf(image.environment().get("SERVER_PORT")));
        assertThat(manifests.port("http").getProtocol()).isIn(null, "TCP");
    }

    @Test
    void servicesLeadToThePortsOfThePods() {
        assertThat(manifests.one(Service.class).getSpec().getPorts())
                .singleElement()
                .satisfies(port -> {
                    assertThat(port.getTargetPort()).isEqualTo(new IntOrString("http"));
                    assertThat(port.getProtocol()).isIn(null, "TCP");
                });
        assertThat(peers().getSpec().getPorts()).singleElement().satisfies(port -> {
            assertThat(port.getPort()).isEqualTo(manifests.port("p2p").getContainerPort());
            assertThat(port.getTargetPort()).isEqualTo(new IntOrString("p2p"));
            assertThat(port.getProtocol()).isEqualTo("UDP");
        });
    }

    @Test
    void podsFindEachOtherByTheHeadlessService() {
        Service peers = peers();

        assertThat(peers.getSpec().getClusterIP()).isEqualTo("None");
        assertThat(peers.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(manifests.environment("10.0.0.7"))
                .containsEntry(
                        "BARREL_P2P_DISCOVERY_DNS_NAMES", peers.getMetadata().getName());
    }

    @Test
    void policyLetsThroughWhatIsNeededAndNoMore() {
        NetworkPolicy policy = manifests.one(NetworkPolicy.class);
        List<NetworkPolicyEgressRule> egress = policy.getSpec().getEgress();

        assertThat(policy.getSpec().getPolicyTypes()).containsExactlyInAnyOrder("Ingress", "Egress");
        assertThat(policy.getSpec().getIngress())
                .allSatisfy(rule -> assertThat(rule.getFrom()).isNotEmpty())
                .extracting(rule -> written(rule.getPorts()))
                .containsExactly(List.of("p2p/UDP"), List.of("http/TCP"), List.of("http/TCP"));
        // By number: a name is looked up at the pod that sends, not at the one that is meant.
        assertThat(written(egress.get(0).getPorts()))
                .containsExactly(manifests.port("p2p").getContainerPort() + "/UDP");
        assertThat(written(egress.get(1).getPorts())).containsExactly("53/UDP", "53/TCP");
        assertThat(written(egress.get(2).getPorts())).containsExactly("5432/TCP", "3306/TCP");
        assertThat(egress).hasSize(3);
    }

    @Test
    void policyAdmitsMembersOverUdpAndSelectsOnlyTheWorkload() {
        NetworkPolicySpec policy = manifests.one(NetworkPolicy.class).getSpec();
        Map<String, String> name = Map.of("app.kubernetes.io/name", "barrel-p2p");

        assertThat(policy.getPodSelector().getMatchLabels()).isEqualTo(name);
        assertThat(Stream.of(
                        policy.getIngress().get(0).getFrom(),
                        policy.getEgress().get(0).getTo()))
                .allSatisfy(peers -> assertThat(peers)
                        .extracting(peer -> peer.getPodSelector().getMatchLabels())
                        .containsExactly(name, Map.of("barrel-p2p.example.org/member", "true")));
    }

    @Test
    void policyAdmitsOnlyOneOtherNamespace() {
        assertThat(manifests.one(NetworkPolicy.class).getSpec().getIngress())
                .flatMap(rule -> rule.getFrom())
                .filteredOn(peer -> peer.getNamespaceSelector() != null)
                .extracting(peer -> peer.getNamespaceSelector().getMatchLabels())
                .containsExactly(Map.of("kubernetes.io/metadata.name", "monitoring"));
    }

    @Test
    void overlayEnablesTheDatabaseAndChangesNothingElse() {
        String overlay = workload == Workload.STATEFUL_SET ? "with-volumes" : "without-volumes";
        KubernetesManifests moved =
                new KubernetesManifests(workload, DeployFiles.DEPLOY.resolve("kubernetes-to-database/" + overlay));

        assertThat(moved.container().getEnv().remove(new EnvVar("BARREL_P2P_JDBC_ENABLED", "true", null)))
                .isTrue();
        assertThat(moved.objects()).isEqualTo(manifests.objects());
    }

    @Test
    void probesAskTheWebServer() {
        Container container = manifests.container();

        assertThat(Stream.of(container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe()))
                .allSatisfy(probe -> assertThat(probe.getHttpGet().getPort()).isEqualTo(new IntOrString("http")))
                .extracting(probe -> probe.getHttpGet().getPath())
                .containsExactly(
                        "/actuator/health/liveness", "/actuator/health/liveness", "/actuator/health/readiness");
    }

    @Test
    void annotationsLeadPrometheusToAnExposedEndpoint() {
        assertThat(manifests.template().getMetadata().getAnnotations())
                .containsEntry("prometheus.io/scrape", "true")
                .containsEntry("prometheus.io/path", "/actuator/prometheus")
                .containsEntry(
                        "prometheus.io/port",
                        manifests.port("http").getContainerPort().toString());
    }

    @Test
    void cookieComesFromTheGeneratedSecretAlone() {
        JsonNode secret = new KubernetesManifests(Workload.STATEFUL_SET)
                .kustomization()
                .path("secretGenerator")
                .path(0);

        assertThat(manifests.container().getEnvFrom())
                .singleElement()
                .satisfies(from -> assertThat(from.getSecretRef().getName())
                        .isEqualTo(secret.path("name").asString()));
        assertThat(manifests.container().getEnv()).noneMatch(variable -> COOKIE.equals(variable.getName()));
        assertThat(DeployFiles.strings(secret.path("envs"))).containsExactly("cookie.env");
        assertThat(DeployFiles.text(DeployFiles.PROJECT.resolve("docs/how-to/kubernetes.md")))
                .contains("(umask 077; echo \"" + COOKIE + "=$(", "> deploy/kubernetes/cookie.env");
        assertThat(DeployFiles.text(DeployFiles.DEPLOY.resolve(".gitignore"))).contains("/kubernetes/cookie.env\n");
    }

    @Test
    void imageIsReplacedByTheKustomization() {
        assertThat(manifests.kustomization().path("images").path(0).path("name").asString())
                .isEqualTo(manifests.container().getImage());
    }

    @Test
    void whateverIsWrittenIsOnAVolumeAndTheRestIsReadOnly() {
        assertThat(manifests.container().getSecurityContext().getReadOnlyRootFilesystem())
                .isTrue();
        List<VolumeMount> mounts = manifests.container().getVolumeMounts();
        List<String> volumes = Stream.concat(
                        manifests.pod().getVolumes().stream().map(Volume::getName),
                        manifests.claims().stream()
                                .map(claim -> claim.getMetadata().getName()))
                .toList();
        assertThat(mounts)
                .extracting(VolumeMount::getName)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(volumes);

        List<Path> paths =
                mounts.stream().map(mount -> Path.of(mount.getMountPath())).toList();
        assertThat(WrittenPaths.of(image)).allMatch(written -> paths.stream().anyMatch(written::startsWith));
        assertThat(mounts)
                .filteredOn(mount -> mount.getName().equals("data"))
                .singleElement()
                .satisfies(mount -> assertThat(image.words("VOLUME")).containsExactly(mount.getMountPath()));
    }

    @Test
    void podsHaveNoPrivileges() {
        PodSpec pod = manifests.pod();
        String user = pod.getSecurityContext().getRunAsUser() + ":"
                + pod.getSecurityContext().getRunAsGroup();

        assertThat(image.words("USER")).containsExactly(user);
        assertThat(pod.getSecurityContext().getRunAsUser()).isPositive();
        assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
        assertThat(pod.getEnableServiceLinks()).isFalse();
        assertThat(pod.getContainers()).singleElement().satisfies(container -> {
            assertThat(container.getSecurityContext().getAllowPrivilegeEscalation())
                    .isFalse();
            assertThat(container.getSecurityContext().getPrivileged()).isNull();
            assertThat(container.getSecurityContext().getCapabilities().getDrop())
                    .containsExactly("ALL");
            assertThat(container.getSecurityContext().getCapabilities().getAdd())
                    .isEmpty();
        });
    }

    @Test
    void podsHaveALongEnoughGracePeriod() {
        long beforeTheSignal =
                manifests.container().getLifecycle().getPreStop().getSleep().getSeconds();

        assertThat(manifests.pod().getTerminationGracePeriodSeconds())
                .isGreaterThan(beforeTheSignal + StopTime.longestSeconds());
    }

    private Service peers() {
        return manifests.one(Service.class, "barrel-p2p-peers");
    }

    private static List<String> written(List<NetworkPolicyPort> ports) {
        return ports.stream()
                .map(port -> port.getPort().getValue() + "/" + port.getProtocol())
                .toList();
    }
}
