package io.barrel.p2p.spring.boot.guest;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.example.host.HostApplication;
import org.example.host.UnorderedAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfiguration;

/** The starter changes nothing in an application that has the habits of popular libraries. */
class GuestIT {

    /** The libraries of other tests, which would only slow both starts. */
    private static final Pattern UNUSED = Pattern.compile("""
            graphql | webflux | reactor-netty | http-codec | websocket | spring-session | spring-security-(web|core)
            | selenium | opentelemetry | prometheus | kotlin | mysql | mariadb | postgresql | mockito | junit
            | jersey | hk2
            """, Pattern.COMMENTS);

    @Test
    void starterMakesOnlyTheAllowedDifferences(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        Path library = libraryWithAutoConfiguration(directory.resolve("library"));

        new Comparison(HostApplication.class.getName(), directory)
                // Nothing calls this instance.
                .properties("spring.cloud.discovery.client.simple.instances.shop[0].uri=http://127.0.0.1:1")
                .answers("/transaction", "active")
                .answers("/advice", "advised")
                .answers("/instances", "at the start [1], now [1]")
                .answers("/binders", "started")
                .allows(AllowedDifference.LOAD_BALANCER_CACHE)
                .run(classPath(library, GuestIT::isOtherLibrary), classPath(library, entry -> true));
    }

    private static Path libraryWithAutoConfiguration(Path root) throws IOException {
        Path imports = Files.createDirectories(root.resolve("META-INF/spring"))
                .resolve(AutoConfiguration.class.getName() + ".imports");
        Files.writeString(imports, UnorderedAutoConfiguration.class.getName());
        return root;
    }

    /** The modules of this project are jars or, in a build of all of them, directories. */
    private static boolean isOtherLibrary(File entry) {
        return entry.isFile() && !entry.getName().startsWith("barrel-p2p-");
    }

    private static String classPath(Path library, Predicate<File> included) {
        Stream<File> entries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(File::new)
                .filter(entry -> !UNUSED.matcher(entry.getName()).find())
                .filter(included);
        return Stream.concat(entries, Stream.of(library.toFile()))
                .map(File::getPath)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
