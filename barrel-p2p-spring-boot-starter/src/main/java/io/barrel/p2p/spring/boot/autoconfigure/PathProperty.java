package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.InvalidConfigurationException;
import java.io.FileNotFoundException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ResourceUtils;

/**
 * Reads path properties. Relative ones are below the working directory; Spring's {@link Path} conversion would try the
 * class path first, and the build would package the node's keys. {@code file:} and {@code classpath:} work as usual.
 */
final class PathProperty {

    private PathProperty() {}

    /**
     * Reads the path in a property.
     *
     * @param property name of the property, without the prefix
     * @throws InvalidConfigurationException if the text is not a path in the file system
     */
    public static Path of(String property, String text) {
        try {
            Path path = ResourceUtils.getFile(text).toPath();
            Path normal = path.normalize();
            return normal.toString().isEmpty() ? path : normal;
        } catch (FileNotFoundException | InvalidPathException e) {
            throw new InvalidConfigurationException(
                    property, text, "must be a path in the file system, such as /var/lib/orders: " + e.getMessage(), e);
        }
    }

    /** As {@link #of}; null for a property that is not set. */
    public static @Nullable Path ofNullable(String property, @Nullable String text) {
        return text == null ? null : of(property, text);
    }
}
