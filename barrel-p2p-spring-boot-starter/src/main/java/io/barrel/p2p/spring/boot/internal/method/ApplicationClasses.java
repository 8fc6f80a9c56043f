package io.barrel.p2p.spring.boot.internal.method;

import java.net.URL;
import java.security.CodeSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.util.function.SingletonSupplier;

/**
 * Tells the application's classes from those of libraries. They are in no library's jar, or their package has the
 * domain of the application, such as {@code com.acme}. Any thread.
 */
final class ApplicationClasses implements Predicate<Class<?>> {

    /** Two parts of a package name, or three in the domains that many projects share. */
    private static final Pattern DOMAIN = Pattern.compile(
            "((?:(?:io|com)\\.(?:github|gitlab|google)|org\\.(?:apache|eclipse|springframework)|[^.]+)\\.[^.]+|[^.]+)");

    private final SingletonSupplier<List<String>> domains;

    ApplicationClasses(BeanFactory beans) {
        this.domains = SingletonSupplier.of(() -> AutoConfigurationPackages.has(beans)
                ? AutoConfigurationPackages.get(beans).stream()
                        .map(ApplicationClasses::domain)
                        .toList()
                : List.of());
    }

    private static String domain(String packageName) {
        Matcher domain = DOMAIN.matcher(packageName);
        return (domain.lookingAt() ? domain.group() : packageName) + ".";
    }

    @Override
    public boolean test(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL location = source == null ? null : source.getLocation();
        // A directory, also within an executable jar. The root of a nested jar ends with "!/".
        return (location != null && location.getPath().matches(".*(?:[^!]/|-INF/classes/?!/)"))
                || domains.obtain().stream().anyMatch(type.getName()::startsWith);
    }
}
