package io.barrel.p2p.sample.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What is applied from one of the directories {@code deploy/kubernetes*}. */
final class KubernetesManifests {

    static final Path DIRECTORY = DeployFiles.DEPLOY.resolve("kubernetes");

    /** The kinds of workload for which there are manifests. */
    enum Workload {
        WITH_DATABASE("Deployment", DIRECTORY.resolveSibling("kubernetes-database")),
        STATEFUL_SET("StatefulSet", DIRECTORY),
        DEPLOYMENT("Deployment", DIRECTORY.resolveSibling("kubernetes-deployment"));

        final String kind;
        private final String directory;

        Workload(String kind, Path directory) {
            this.kind = kind;
            this.directory = directory.toString();
        }

        Path directory() {
            return Path.of(directory);
        }
    }

    private final Workload workload;
    private final JsonNode kustomization;
    private final List<HasMetadata> objects;

    KubernetesManifests(Workload workload) {
        this(workload, workload.directory());
    }

    /** What an overlay of that workload applies, with these further components. */
    KubernetesManifests(Workload workload, Path overlay, String... components) {
        this.workload = workload;
        this.kustomization = DeployFiles.yaml(overlay.resolve("kustomization.yaml"));
        List<JsonNode> resources = apply(overlay, new ArrayList<>());
        for (String component : components) {
            apply(DIRECTORY.resolveSibling("kubernetes-components").resolve(component), resources);
        }
        this.objects = resources.stream().map(KubernetesObjects::read).toList();
    }

    /** Adds the resources of a kustomization, of its bases and of its components, and applies its patches to all. */
    private static List<JsonNode> apply(Path directory, List<JsonNode> resources) {
        JsonNode kustomization = DeployFiles.yaml(directory.resolve("kustomization.yaml"));
        for (String resource : DeployFiles.strings(kustomization.path("resources"))) {
            Path path = directory.resolve(resource);
            resources.addAll(
                    Files.isDirectory(path) ? apply(path, new ArrayList<>()) : List.of(DeployFiles.yaml(path)));
        }
        DeployFiles.strings(kustomization.path("components"))
                .forEach(path -> apply(directory.resolve(path), resources));
        for (JsonNode entry : kustomization.path("patches")) {
            JsonNode patch = entry.has("path")
                    ? DeployFiles.yaml(directory.resolve(entry.path("path").asString()))
                    : DeployFiles.parseYaml(entry.path("patch").asString());
            String kind = entry.at("/target/kind").asString(patch.path("kind").asString());
            String name =
                    entry.at("/target/name").asString(patch.at("/metadata/name").asString());
            List<JsonNode> targets = resources.stream()
                    .filter(resource -> resource.path("kind").asString().matches(kind)
                            && resource.at("/metadata/name").asString().matches(name))
                    .toList();
            assertThat(targets).as("the targets of %s", entry).isNotEmpty();
            if (patch.has("$patch")) {
                resources.removeAll(targets);
            } else if (patch.isArray()) {
                targets.forEach(target -> patch.forEach(operation -> append(target, operation)));
            } else {
                targets.forEach(target -> merge(target.path("spec"), patch.path("spec")));
            }
        }
        return resources;
    }

    /** The only operation of JSON Patch that the manifests use. */
    private static void append(JsonNode target, JsonNode operation) {
        String path = operation.path("path").asString();
        assertThat(operation.path("op").asString() + " " + path).matches("add .*/-");
        ((ArrayNode) target.at(path.replace("/-", "")))
                .add(operation.path("value").deepCopy());
    }

    /** A strategic merge, for lists whose elements are identified by their names. */
    private static void merge(JsonNode target, JsonNode patch) {
        if (target instanceof ArrayNode list) {
            for (JsonNode element : patch) {
                list.valueStream()
                        .filter(present -> present.path("name").equals(element.path("name")))
                        .findFirst()
                        .ifPresentOrElse(present -> merge(present, element), () -> list.add(element.deepCopy()));
            }
            return;
        }
        patch.forEachEntry((field, value) -> {
            if (target.path(field).isContainer()) {
                merge(target.path(field), value);
            } else {
                ((ObjectNode) target).set(field, value.deepCopy());
            }
        });
    }

    JsonNode kustomization() {
        return kustomization;
    }

    List<HasMetadata> objects() {
        return objects;
    }

    <T extends HasMetadata> T one(Class<T> kind) {
        return one(kind, "barrel-p2p");
    }

    <T extends HasMetadata> T one(Class<T> kind, String name) {
        List<T> found = objects.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .filter(object -> object.getMetadata().getName().equals(name))
                .toList();
        if (found.size() != 1) {
            throw new AssertionError(found.size() + " of " + kind.getSimpleName() + " " + name);
        }
        return found.get(0);
    }

    Map<String, String> selector() {
        return ofWorkload(StatefulSetSpec::getSelector, DeploymentSpec::getSelector)
                .getMatchLabels();
    }

    PodTemplateSpec template() {
        return ofWorkload(StatefulSetSpec::getTemplate, DeploymentSpec::getTemplate);
    }

    List<PersistentVolumeClaim> claims() {
        return ofWorkload(StatefulSetSpec::getVolumeClaimTemplates, spec -> List.of());
    }

    private <T> T ofWorkload(Function<StatefulSetSpec, T> ofSet, Function<DeploymentSpec, T> ofDeployment) {
        return workload == Workload.STATEFUL_SET
                ? ofSet.apply(one(StatefulSet.class).getSpec())
                : ofDeployment.apply(one(Deployment.class).getSpec());
    }

    Map<String, String> podLabels() {
        return template().getMetadata().getLabels();
    }

    PodSpec pod() {
        return template().getSpec();
    }

    Container container() {
        return pod().getContainers().get(0);
    }

    ContainerPort port(String name) {
        return container().getPorts().stream()
                .filter(port -> port.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no port " + name));
    }

    /** The environment of a pod with that address, without what comes from secrets. */
    Map<String, String> environment(String address) {
        Map<String, String> environment = new LinkedHashMap<>();
        container().getEnv().forEach(variable -> {
            String value = variable.getValueFrom() == null
                    ? variable.getValue()
                    : field(variable.getValueFrom().getFieldRef().getFieldPath(), address);
            environment.put(variable.getName(), value);
        });
        return environment;
    }

    private static String field(String path, String address) {
        if (path.equals("status.podIP")) {
            return address;
        }
        throw new AssertionError("no value for " + path);
    }
}
