package com.example.hotel;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Names that configurations, alerts and scripts are made of: those that the release added, and those of today in the same form. */
final class Names {

    private Names() {}

    static List<String> lines(String file) throws IOException {
        return new ClassPathResource(file)
                .getContentAsString(StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** Each property by its name, and again as {@code name = default} if it has a default. */
    static Set<String> properties() throws IOException {
        Set<String> properties = new TreeSet<>();
        for (URL file : Collections.list(
                Names.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
            try (InputStream in = file.openStream()) {
                for (JsonNode property : JsonMapper.shared().readTree(in).path("properties")) {
                    String name = property.path("name").asString();
                    properties.add(name);
                    if (property.path("defaultValue").isValueNode()) {
                        properties.add(
                                name + " = " + property.path("defaultValue").asString());
                    }
                }
            }
        }
        return properties;
    }

    /** Each meter as its type, name and tags. */
    static Set<String> meters(MeterRegistry registry) {
        Set<String> meters = new TreeSet<>();
        for (Meter meter : registry.getMeters()) {
            Meter.Id id = meter.getId();
            StringBuilder line = new StringBuilder(id.getType().name().toLowerCase(Locale.ROOT) + " " + id.getName());
            id.getTags()
                    .forEach(tag ->
                            line.append(' ').append(tag.getKey()).append('=').append(tag.getValue()));
            meters.add(line.toString());
        }
        return meters;
    }

    /** The paths of all members, such as {@code maps.entries}; the elements of a list share the path of the list. */
    static Set<String> keys(JsonNode json) {
        Set<String> keys = new TreeSet<>();
        if (json.isArray()) {
            json.forEach(element -> keys.addAll(keys(element)));
        }
        json.properties().forEach(member -> {
            keys.add(member.getKey());
            keys(member.getValue()).forEach(key -> keys.add(member.getKey() + "." + key));
        });
        return keys;
    }
}
