package io.barrel.p2p.spring.boot.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.io.Resource;

/**
 * The directories in which a build puts the classes and resources of its tests.
 *
 * @param directories the directories; empty if the tests are in a jar
 */
record TestOutput(Set<Path> directories) {

    static TestOutput of(Class<?> test) {
        CodeSource source = test.getProtectionDomain().getCodeSource();
        return source == null
                        || source.getLocation() == null
                        || !isDirectory(source.getLocation().toString())
                ? new TestOutput(Set.of())
                : beside(Path.of(URI.create(source.getLocation().toString())));
    }

    /**
     * Finds the directories of classes and resources from the class directory. Maven has one directory for both. Gradle
     * has {@code classes/java/test} and {@code resources/test}, and IntelliJ IDEA has {@code test/classes} and {@code
     * test/resources}.
     */
    static TestOutput beside(Path classes) {
        return new TestOutput(Set.of(
                classes,
                classes.resolve("../../../resources")
                        .resolve(classes.getFileName())
                        .normalize(),
                classes.resolveSibling("resources")));
    }

    private static boolean isDirectory(String url) {
        return url.startsWith("file:") && url.endsWith("/");
    }

    /** Whether a value comes from a file of the tests. */
    boolean holds(@Nullable Origin origin) {
        Resource resource = resource(origin);
        if (resource == null || !resource.isFile()) {
            return false;
        }
        try {
            Path file = resource.getFile().toPath().toAbsolutePath().normalize();
            return directories.stream().anyMatch(file::startsWith);
        } catch (IOException e) {
            throw new UncheckedIOException("No path for " + resource, e);
        }
    }

    private static @Nullable Resource resource(@Nullable Origin origin) {
        if (origin instanceof PropertySourceOrigin source) {
            return resource(source.getOrigin());
        }
        return origin instanceof TextResourceOrigin text ? text.getResource() : null;
    }
}
