package io.barrel.p2p.spring.boot.example;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.KeyRotated;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.P2pEvent;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;

/** Holds docs/reference/events.md against the events there are. */
class EventsPageTests {

    @Test
    void everyEventIsListedWithItsFields() throws IOException {
        Map<String, List<String>> listed = new TreeMap<>();
        for (List<String> row : Page.of("reference/events.md").rows("Events")) {
            assertThat(row.get(3)).as(row.get(0)).isNotBlank();
            listed.put(Page.code(row.get(0)).get(0), Page.code(row.get(2)));
        }
        Map<String, List<String>> events = new TreeMap<>();
        for (Class<?> event : events()) {
            assertThat(event).isRecord();
            events.put(
                    event.getSimpleName(),
                    Arrays.stream(event.getRecordComponents())
                            .map(RecordComponent::getName)
                            .toList());
        }

        assertThat(listed).isEqualTo(events);
    }

    @Test
    void everyEventIsListedWithItsTypesAtTheEndpoint() throws IOException {
        Map<String, List<String>> listed = new TreeMap<>();
        for (List<String> row : Page.of("reference/events.md").rows("Events")) {
            listed.put(Page.code(row.get(0)).get(0), Page.code(row.get(1)));
        }
        Map<String, List<String>> types = new TreeMap<>();
        for (Class<?> event : events()) {
            NodeEvent blank = (NodeEvent) new SpringObjenesis().newInstance(event);
            types.put(event.getSimpleName(), List.of(blank.word()));
        }
        // The one event whose type depends on a field.
        types.put(
                "KeyRotated",
                Stream.of(false, true)
                        .map(rollback -> new KeyRotated(KeyRotated.Kind.IDENTITY, "cafe", rollback).word())
                        .toList());

        assertThat(listed).isEqualTo(types);
    }

    /** A listener for {@code P2pEvent} misses the others, so the page must keep them apart. */
    @Test
    void eventsAreListedUnderTheTypeThatReceivesThem() throws IOException {
        Page page = Page.of("reference/events.md");
        Map<Boolean, List<String>> isP2pEvent = events().stream()
                .collect(partitioningBy(P2pEvent.class::isAssignableFrom, mapping(Class::getSimpleName, toList())));

        assertThat(page.column("Subtypes of `P2pEvent`", 0)).containsExactlyInAnyOrderElementsOf(isP2pEvent.get(true));
        assertThat(page.column("Other subtypes of `NodeEvent`", 0))
                .containsExactlyInAnyOrderElementsOf(isP2pEvent.get(false));
    }

    /** Of all packages of the core, without its tests. */
    private static List<Class<?>> events() {
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.setResourcePattern("*/*.class");
        scanner.addIncludeFilter(new AssignableTypeFilter(NodeEvent.class));
        return scanner.findCandidateComponents("io.barrel.p2p").stream()
                .<Class<?>>map(found -> ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()), null))
                .filter(type -> location(type).equals(location(NodeEvent.class)))
                .toList();
    }

    private static String location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }
}
