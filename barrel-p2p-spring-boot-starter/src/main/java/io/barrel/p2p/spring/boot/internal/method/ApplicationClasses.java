package io.barrel.p2p.spring.boot.internal.method;

import java.io.IOException;
import java.security.CodeSource;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tells the application's classes from those of libraries. They are in a directory or in the application's own jar, or
 * their package has the domain of the application, such as {@code com.acme}. Any thread.
 */
final class ApplicationClasses implements Predicate<Class<?>> {

    /** Two parts of a package name, or three in the domains that many projects share. */
    private static final Pattern DOMAIN = Pattern.compile("(?:(?:io|com)\\.(?:github|gitlab|google)"
            + "|org\\.(?:apache|eclipse|springframework)|[a-z]{2}\\.(?:com?|org?|net?|edu|ac|go[bv]?|gouv|gv)"
            + "|[^.]+)\\.[^.]+|[^.]+");

    private final SingletonSupplier<List<String>> packages;

    ApplicationClasses(BeanFactory beans) {
        this.packages = SingletonSupplier.of(
                () -> AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of());
    }

    private static String domain(String packageName) {
        Matcher domain = DOMAIN.matcher(packageName);
        return (domain.lookingAt() ? domain.group() : packageName) + ".";
    }

    @Override
    public boolean test(Class<?> type) {
        String location = location(type);
        // A directory, also within an executable jar. The root of a nested jar ends with "!/".
        return location.matches(".*(?:[^!]/|-INF/classes/?!/)")
                || packages.obtain().stream()
                        .anyMatch(name -> type.getName().startsWith(domain(name)) || isInJarOf(type, name));
    }

    /** A shaded jar does not count, because the libraries are in it too. */
    private static boolean isInJarOf(Class<?> type, String packageName) {
        String jar = location(type);
        ClassLoader loader = type.getClassLoader();
        if (loader == null || jar.isEmpty() || packageName.isEmpty() || jar.equals(location(JsonMapper.class))) {
            return false;
        }
        try {
            return Collections.list(loader.getResources(packageName.replace('.', '/') + "/")).stream()
                    .anyMatch(directory -> directory.toString().contains(jar));
        } catch (IOException e) {
            PayloadCheck.logger.debug("The jar of {} cannot be read", type.getName(), e);
            return false;
        }
    }

    private static String location(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? "" : Objects.toString(source.getLocation(), "");
    }
}
