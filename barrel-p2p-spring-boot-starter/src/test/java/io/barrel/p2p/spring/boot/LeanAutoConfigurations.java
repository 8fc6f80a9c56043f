package io.barrel.p2p.spring.boot;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Imports what {@code @EnableAutoConfiguration} does, except for what slows every start and few tests need: Spring
 * Cloud, Jackson 2, Spring Boot's diagnostic endpoints, and the meters and health of the JVM and the machine.
 */
public class LeanAutoConfigurations extends AutoConfigurationImportSelector {

    private static final Pattern OMITTED = Pattern.compile("""
            org\\.springframework\\.(cloud\\..* | boot\\..*(
                (Beans|Report|Environment|Loggers|LogFileWeb|HeapDumpWeb|ThreadDump|Sbom|Startup|Shutdown)Endpoint
                | (Mappings|HttpExchanges)(Endpoint)?
                | (Jvm|System|Logback|Ssl|TaskExecutor|Tomcat)Metrics
                | DiskSpaceHealthContributor | Jackson2Endpoint
            )AutoConfiguration)
            """, Pattern.COMMENTS);

    protected boolean includes(String className) {
        return !OMITTED.matcher(className).matches();
    }

    @Override
    protected AnnotationAttributes getAttributes(AnnotationMetadata metadata) {
        return new AnnotationAttributes(Map.of("exclude", new String[0], "excludeName", new String[0]));
    }

    @Override
    protected List<String> getCandidateConfigurations(
            AnnotationMetadata metadata, @Nullable AnnotationAttributes attributes) {
        return super.getCandidateConfigurations(metadata, attributes).stream()
                .filter(this::includes)
                .toList();
    }
}
