package io.barrel.p2p.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.barrel.p2p.BarrelP2p;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts an application without each optional dependency of the POM in turn, in a JVM of its own. */
@Tag("extended")
class OptionalDependenciesIT {

    private static final String ACTUATOR = "spring-boot-actuator(-autoconfigure)?";
    private static final String WEB_SERVERS =
            "spring-boot-(tomcat|servlet|webmvc|webflux|jersey|reactor-netty|http-.*)|jersey-.*";
    private static final String CLOUD = "spring-cloud-.*";

    /** The jars that cannot be present without a dependency, as patterns of their artifact ids. */
    private static final Map<String, String> DEPENDENTS = Map.ofEntries(
            Map.entry("spring-boot-actuator", ACTUATOR),
            Map.entry("spring-tx", "spring-jdbc"),
            Map.entry("spring-web", WEB_SERVERS + "|spring-boot-web-server|spring-(web.*|security-web)"),
            Map.entry("spring-boot-web-server", WEB_SERVERS),
            Map.entry("spring-cloud-commons", CLOUD),
            Map.entry(
                    "reactor-core",
                    "reactor-.*|spring-(boot-reactor.*|boot-webflux|webflux|graphql|cloud-loadbalancer)"),
            Map.entry("shedlock-core", "shedlock-.*"),
            Map.entry(
                    "jakarta.servlet-api",
                    "tomcat-.*|jersey-.*|spring-boot-(tomcat|servlet|webmvc|jersey)|spring-webmvc"),
            Map.entry("spring-boot-jackson", "jackson-.*"));

    /** Spring Framework itself needs the first, and nothing reads the second at run time. */
    private static final List<String> NEVER_MISSED = List.of("micrometer-observation", "error_prone_annotations");

    private static final Pattern OPTIONAL =
            Pattern.compile("<artifactId>([^<]+)</artifactId>\\s*(<version>[^<]+</version>\\s*)?<optional>true");

    @EnableAutoConfiguration
    static class Application {

        public static void main(String[] arguments) {
            ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments);
            boolean running = context.getBean(BarrelP2p.class).node().isPresent();
            System.out.println("running: " + running + ", endpoint: " + context.containsBean("p2pEndpoint"));
            System.exit(0);
        }
    }

    static Stream<Arguments> dependencies() throws IOException {
        return OPTIONAL.matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .map(match -> match.group(1))
                .filter(artifact -> !NEVER_MISSED.contains(artifact))
                .flatMap(artifact -> artifact.matches(ACTUATOR)
                        ? Stream.of(arguments(artifact, false))
                        : Stream.of(arguments(artifact, false), arguments(artifact, true)));
    }

    @ParameterizedTest(name = "without {0}, Actuator: {1}")
    @MethodSource("dependencies")
    void nodeStarts(String artifact, boolean actuator, @TempDir Path directory) {
        String absent = artifact + "|" + DEPENDENTS.getOrDefault(artifact, artifact);
        String classPath = classPathWithout(actuator || artifact.matches(ACTUATOR) ? absent : absent + "|" + ACTUATOR);
        Command command = Command.lightJava("-cp", classPath, Application.class.getName())
                .args(
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--management.endpoints.web.exposure.include=health,p2p",
                        "--barrel.p2p.bind-address=127.0.0.1",
                        "--barrel.p2p.data-dir=" + directory.resolve("data"));

        try (ChildProcess application = command.start(directory.resolve("application.log"))) {
            int code = application.awaitExit();

            assertThat(application.output())
                    .contains("running: true, endpoint: " + actuator)
                    .doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
            assertThat(code).isZero();
        }
    }

    /** In the build of all modules, the class path has the directory of a module instead of its jar. */
    private static String classPathWithout(String artifacts) {
        Pattern absent = Pattern.compile("[/\\\\](" + artifacts + ")(-\\d[^/\\\\]*\\.jar|.target.classes)$");
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(absent.asPredicate().negate())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
