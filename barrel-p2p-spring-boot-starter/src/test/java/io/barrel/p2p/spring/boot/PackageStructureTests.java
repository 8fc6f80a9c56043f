package io.barrel.p2p.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The rules for the starter's packages. They read the sources, where a constant counts as a dependency too. */
class PackageStructureTests {

    private static final Path SOURCES = Path.of("src/main/java/io/barrel/p2p/spring/boot");
    private static final Path STABILITY = Path.of("../docs/reference/stability.md");

    private static final Pattern COMMENT_OR_STRING =
            Pattern.compile("(?s)\"(?:\\\\.|[^\"\\\\\n])*+\"|/\\*.*?\\*/|//[^\n]*");
    private static final Pattern REFERENCE = Pattern.compile("io\\.barrel\\.p2p\\.spring\\.boot\\.([a-z.]+)\\.[A-Z]");
    private static final Pattern PUBLIC = Pattern.compile("(?m)^public ");
    private static final Pattern ROW =
            Pattern.compile("\\| `io\\.barrel\\.p2p\\.spring\\.boot\\.(\\w+)` \\| (?:stable|preview) \\|(.*)\\|");

    /** Configurations, properties, the endpoint and the actuator's contributors, public by Spring Boot's convention. */
    private static final Pattern CONVENTION =
            Pattern.compile("(?m)^@(\\w*Configuration|ConfigurationProperties|Endpoint)\\b"
                    + "|^public .*(extends AbstractHealthIndicator|implements InfoContributor)");

    private static final Map<String, Set<String>> dependencies = new TreeMap<>();

    /** Public types outside {@code internal} that no convention explains, as {@code package.Type}. */
    private static final Set<String> api = new TreeSet<>();

    @BeforeAll
    static void readSources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String type =
                        SOURCES.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
                String owner = type.substring(0, type.lastIndexOf('.'));
                String code = COMMENT_OR_STRING.matcher(Files.readString(file)).replaceAll("");
                Set<String> used = dependencies.computeIfAbsent(owner, name -> new TreeSet<>());
                REFERENCE.matcher(code).results().forEach(reference -> used.add(reference.group(1)));
                used.remove(owner);
                if (!owner.startsWith("internal.")
                        && PUBLIC.matcher(code).find()
                        && !CONVENTION.matcher(code).find()) {
                    api.add(type);
                }
            }
        }
    }

    @Test
    void packagesAreFreeOfCycles() {
        Map<String, Set<String>> remaining = new TreeMap<>(dependencies);
        boolean removed = true;
        while (removed) {
            removed = remaining.values().removeIf(used -> used.stream().noneMatch(remaining::containsKey));
        }

        assertThat(remaining).as("packages in or above a cycle").isEmpty();
    }

    @Test
    void nothingImportsAutoconfigure() {
        assertThat(dependencies.get("autoconfigure")).contains("actuate");
        assertThat(dependencies)
                .allSatisfy((name, used) -> assertThat(used).as(name).doesNotContain("autoconfigure"));
    }

    @Test
    void stompBridgeUsesOnlyTheDocumentedApiExceptForProblemsAndApplicationCode() throws IOException {
        assertThat(dependencies.get("internal.stomp")).containsExactly("stomp");
        try (Stream<Path> files = Files.list(SOURCES.resolve("internal/stomp"))) {
            assertThat(files)
                    .filteredOn(file -> !file.endsWith("StompProblems.java"))
                    .allSatisfy(file -> assertThat(Files.readString(file).replace(ApplicationCode.class.getName(), ""))
                            .as("%s", file)
                            .doesNotContain("p2p.internal."));
        }
    }

    @Test
    void publicTypesOutsideInternalAreTheDocumentedOnes() throws IOException {
        List<String> documented = new ArrayList<>();
        ROW.matcher(Files.readString(STABILITY)).results().forEach(row -> {
            for (String type : row.group(2).strip().split(", |; deprecated: ", -1)) {
                documented.add(row.group(1) + "." + type.replace("`", ""));
            }
        });

        assertThat(api).containsExactlyInAnyOrderElementsOf(documented);
    }
}
