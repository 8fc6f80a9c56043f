package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.RotationResult;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Our names in docs/reference/from-erlang.md exist. Properties, meters and requests are looked up in the reference
 * pages, which other tests hold to the code.
 */
class FromErlangPageTests {

    private final Page page;

    FromErlangPageTests() throws IOException {
        page = Page.of("reference/from-erlang.md");
    }

    @Test
    void propertiesExist() throws IOException {
        List<String> properties = Page.of("reference/configuration.md").column("Configuration", 0);

        assertThat(page.column("Keys", 1)).hasSize(26).isSubsetOf(properties);
    }

    @Test
    void metersExistAndTheirAlertsUseThem() throws IOException {
        List<String> meters = Page.of("reference/metrics.md").column("Metrics", 0);
        String rules = Files.readString(Page.PROJECT.resolve("deploy/prometheus/rules.yml"));

        assertThat(meters).containsAll(page.column("Meters", 1));
        assertThat(page.rows("Meters")).hasSize(4).allSatisfy(row -> {
            List<String> names = Page.code(String.join(" ", row));
            assertThat(names.get(2)).startsWith(names.get(1).replace('.', '_'));
            assertThat(rules).contains(names.get(2), "alert: " + names.get(3));
        });
    }

    @Test
    void eventsExist() {
        List<String> names = new ArrayList<>(List.of(PeerUp.class.getSimpleName(), PeerDown.class.getSimpleName()));
        Stream.of(DownReason.values()).forEach(reason -> names.add("DownReason." + reason.name()));

        assertThat(page.column("Events", 1)).isNotEmpty().isSubsetOf(names);
    }

    @Test
    void methodsAndRequestsExist() throws IOException {
        List<String> methods = Stream.of(BarrelP2p.class, Membership.class, KeyRotation.class, P2pTemplate.class)
                .flatMap(type ->
                        Stream.of(type.getMethods()).map(method -> type.getSimpleName() + "." + method.getName()))
                .toList();
        List<String> requests = Page.of("reference/endpoint.md").column("Operations", 0);

        assertThat(page.column("Procedures", 1)).isNotEmpty().isSubsetOf(methods);
        assertThat(page.column("Procedures", 2)).isNotEmpty().isSubsetOf(requests);
        assertThat(Stream.of(RotationResult.class.getRecordComponents()).map(RecordComponent::getName))
                .isSubsetOf(Page.code(page.prose()));
    }
}
