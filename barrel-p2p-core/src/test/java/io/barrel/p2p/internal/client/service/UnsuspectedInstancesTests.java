package io.barrel.p2p.internal.client.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Suspects are called only if there is nobody else. */
class UnsuspectedInstancesTests {

    private static final List<ServiceInstance> INSTANCES = Stream.of("a@h", "b@h", "stranger@h")
            .map(name -> new ServiceInstance("s", NodeId.of(name), Map.of(), Instant.EPOCH))
            .toList();

    private static List<ServiceInstance> unsuspected(List<ServiceInstance> instances, String... suspects) {
        return ServiceRegistryClient.unsuspected(
                instances, node -> List.of(suspects).contains(node.value()));
    }

    @Test
    void suspectsAreLeftOutWhileThereAreOthers() {
        assertThat(unsuspected(INSTANCES)).isEqualTo(INSTANCES);
        assertThat(unsuspected(INSTANCES, "a@h")).isEqualTo(INSTANCES.subList(1, 3));
    }

    @Test
    void allAreListedIfEachIsSuspected() {
        List<ServiceInstance> both = INSTANCES.subList(0, 2);

        assertThat(unsuspected(both, "a@h", "b@h")).isEqualTo(both);
    }
}
