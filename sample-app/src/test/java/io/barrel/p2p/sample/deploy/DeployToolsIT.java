package io.barrel.p2p.sample.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.sample.deploy.KubernetesManifests.Workload;
import io.barrel.testsupport.Command;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What Prometheus', Docker's and Kubernetes' own tools say of the files, where they are installed. */
@Tag("pre-release")
class DeployToolsIT {

    private static final String PAGE = "how-to/monitoring.md";
    private static final String COOKIE = "BARREL_P2P_COOKIE";

    private final ComposeFile compose = new ComposeFile();

    @TempDir
    private Path directory;

    @Test
    void commandsOfThePageAboutMonitoringSucceed() throws IOException {
        Command.assumeInstalled("promtool");
        List<String> commands = DeployFiles.text(
                        DeployFiles.PROJECT.resolve("docs").resolve(PAGE))
                .lines()
                .filter(line -> line.startsWith("$ "))
                .map(line -> line.substring(2))
                .toList();

        assertThat(commands).hasSize(2).allMatch(command -> command.startsWith("promtool "));
        for (String command : commands) {
            assertThat(Command.of("bash", "-c", command)
                            .directory(DeployFiles.PROJECT)
                            .succeed())
                    .contains("SUCCESS");
        }
    }

    @Test
    void promtoolAcceptsTheConfigurationOfCompose() throws IOException {
        Command.assumeInstalled("promtool");
        Path etc = Path.of("/etc/prometheus");
        for (ComposeFile.Mount mount : compose.mounts("prometheus")) {
            if (!mount.isVolume()) {
                Files.copy(mount.file(), directory.resolve(etc.relativize(mount.target())));
            }
        }

        Command check = Command.of("promtool", "check", "config", "prometheus.yml");
        assertThat(check.directory(directory).succeed()).contains("rules.yml");
    }

    @Test
    void promtoolRefusesARuleOfAMetricThatIsMisspelt() throws IOException {
        Command.assumeInstalled("promtool");
        String rules = DeployFiles.text(Monitoring.RULES);
        ObjectNode tests = (ObjectNode) DeployFiles.yaml(Monitoring.RULE_TESTS);
        JsonNode one = tests.withArray("tests")
                .valueStream()
                .filter(test -> test.toString().contains("peer_down_total"))
                .findFirst()
                .orElseThrow();
        tests.putArray("tests").add(one);
        Path file = Files.writeString(directory.resolve("rules_test.json"), tests.toString());

        for (String metric : List.of("peer_down_total", "peers_down_total")) {
            Files.writeString(directory.resolve("rules.yml"), rules.replace("peer_down_total", metric));
            boolean passes = Command.of("promtool", "test", "rules", file.toString())
                            .directory(directory)
                            .run()
                            .code()
                    == 0;
            assertThat(passes).as(metric).isEqualTo(metric.equals("peer_down_total"));
        }
    }

    @Test
    void composeReadsTheFileAsWeDo() throws IOException {
        String output = compose()
                .args("-f", ComposeFile.FILE.toString(), "config")
                .environment(COOKIE, "a-secret")
                .directory(DeployFiles.PROJECT)
                .succeed();

        JsonNode config = DeployFiles.parseYaml(output);
        assertThat(config.path("services").propertyNames()).containsExactlyInAnyOrderElementsOf(compose.services());
        for (String node : compose.nodes()) {
            JsonNode service = config.path("services").path(node);
            assertThat(ComposeFile.environment(service))
                    .isEqualTo(compose.environment(node, Map.of(COOKIE, "a-secret")));
            assertThat(DeployFiles.strings(service.at("/healthcheck/test")))
                    .isEqualTo(DeployFiles.strings(compose.service(node).at("/healthcheck/test")));
        }
    }

    @Test
    void composeRefusesToStartWithoutACookie() throws IOException {
        Path copy = Files.copy(ComposeFile.FILE, directory.resolve("compose.yaml"));

        Command.Result result = compose()
                .args("-f", copy.toString(), "config")
                .environment(COOKIE, "")
                .directory(directory)
                .run();

        assertThat(result.code()).isNotZero();
        assertThat(result.output()).contains("put your own secret into deploy/compose/.env");
    }

    @ParameterizedTest
    @EnumSource(Workload.class)
    void kustomizeNamesTheImageAndTheSecret(Workload workload) throws IOException {
        Command.assumeInstalled("kubectl");
        FileSystemUtils.copyRecursively(DeployFiles.DEPLOY, directory);
        Files.writeString(directory.resolve("kubernetes/cookie.env"), COOKIE + "=a-secret\n");
        Files.writeString(directory.resolve("kubernetes-database/cookie.env"), COOKIE + "=a-secret\n");

        String name = workload.directory().getFileName().toString();
        String output =
                Command.of("kubectl", "kustomize", name).directory(directory).succeed();

        List<JsonNode> rendered = Stream.of(output.split("(?m)^---$", -1))
                .map(DeployFiles::parseYaml)
                .toList();
        List<HasMetadata> objects = rendered.stream()
                .filter(object -> !object.path("kind").asString().equals("Secret"))
                .map(KubernetesObjects::read)
                .toList();
        assertThat(objects).hasSameSizeAs(new KubernetesManifests(workload).objects());
        JsonNode container = rendered.stream()
                .filter(object -> object.path("kind").asString().equals(workload.kind))
                .findFirst()
                .orElseThrow()
                .at("/spec/template/spec/containers/0");
        assertThat(container.path("image").asString()).matches("registry.example.org/.+:v1");
        assertThat(rendered)
                .filteredOn(object -> object.at("/metadata/name")
                        .asString()
                        .equals(container.at("/envFrom/0/secretRef/name").asString()))
                .singleElement()
                .satisfies(secret ->
                        assertThat(secret.path("data").propertyNames()).containsExactly(COOKIE));
    }

    @Test
    void namesOfTheServicesFollowAPrefix() throws IOException {
        Command.assumeInstalled("kubectl");
        FileSystemUtils.copyRecursively(DeployFiles.DEPLOY, directory);
        Files.writeString(directory.resolve("kubernetes/cookie.env"), COOKIE + "=a-secret\n");
        Files.writeString(
                directory.resolve("kustomization.yaml"), "{namePrefix: prod-, resources: [kubernetes-deployment]}");

        assertThat(Command.of("kubectl", "kustomize").directory(directory).succeed())
                .contains("value: prod-barrel-p2p-peers", "value: prod-barrel-p2p-ready");
    }

    /** How compose is called here; skips the test where there is none that knows files without a version. */
    private static Command compose() {
        for (List<String> program : List.of(List.of("docker", "compose"), List.of("docker-compose"))) {
            if (Command.isInstalled(program.get(0))) {
                Command.Result version =
                        Command.of(program).args("version", "--short").run();
                if (version.code() == 0
                        && version.output().strip().matches("v?(1\\.(2[789]|[3-9]\\d)|[2-9]|\\d\\d).*")) {
                    return Command.of(program);
                }
            }
        }
        return Assumptions.abort("docker compose is needed, or docker-compose from 1.27 on");
    }
}
