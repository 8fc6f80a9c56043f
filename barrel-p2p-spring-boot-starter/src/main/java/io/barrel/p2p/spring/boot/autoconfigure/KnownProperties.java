package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * The properties below {@code barrel.p2p}, read from the records that they are bound to: those of all
 * auto-configurations of the starter, also of those that this application does not use.
 */
final class KnownProperties {

    private static final String OURS = "io.barrel.p2p.spring.boot.";

    private static final Map<String, Parameter> ALL = all();

    private KnownProperties() {}

    /** Their names without the common prefix, such as {@code auth.trust-mode}. */
    static Collection<String> names() {
        return ALL.keySet();
    }

    /** The type of one of them. */
    static Class<?> type(String name) {
        return Objects.requireNonNull(ALL.get(name), name).getType();
    }

    /** The default of a duration; empty if it has none, or if the property is not a duration. */
    static Optional<Duration> defaultDuration(String name) {
        Parameter parameter = ALL.get(name);
        DefaultValue value = parameter == null ? null : parameter.getAnnotation(DefaultValue.class);
        return parameter == null || value == null || parameter.getType() != Duration.class
                ? Optional.empty()
                : Optional.of(DurationStyle.detectAndParse(value.value()[0]));
    }

    private static Map<String, Parameter> all() {
        Map<String, Parameter> all = new TreeMap<>();
        for (Class<?> type : types()) {
            ConfigurationProperties properties = AnnotationUtils.findAnnotation(type, ConfigurationProperties.class);
            String prefix = properties == null ? "" : properties.value() + ".";
            if (prefix.startsWith(P2pProperties.PREFIX + ".")) {
                add(type, prefix.substring(P2pProperties.PREFIX.length() + 1), all);
            }
        }
        return all;
    }

    /** The records that properties are bound to. */
    static List<Class<?>> types() {
        return configurations().stream()
                .map(type -> type.getAnnotation(EnableConfigurationProperties.class))
                .filter(Objects::nonNull)
                .flatMap(enabled -> Arrays.stream(enabled.value()))
                .distinct()
                .toList();
    }

    /** The auto-configurations of the starter, their nested classes, and the configurations that they import. */
    static List<Class<?>> configurations() {
        ClassLoader loader = KnownProperties.class.getClassLoader();
        return ImportCandidates.load(AutoConfiguration.class, loader).getCandidates().stream()
                .filter(name -> name.startsWith(OURS))
                .map(name -> ClassUtils.resolveClassName(name, loader))
                .flatMap(KnownProperties::withNestedAndImported)
                .toList();
    }

    private static Stream<Class<?>> withNestedAndImported(Class<?> configuration) {
        Import imported = configuration.getAnnotation(Import.class);
        return Stream.of(
                        Stream.of(configuration),
                        Arrays.stream(configuration.getDeclaredClasses()),
                        Arrays.stream(imported == null ? new Class<?>[0] : imported.value()))
                .flatMap(classes -> classes);
    }

    private static void add(Class<?> type, String prefix, Map<String, Parameter> all) {
        for (Parameter parameter : constructor(type).getParameters()) {
            String name = prefix + nameOf(parameter);
            if (parameter.getType().isRecord()) {
                add(parameter.getType(), name + ".", all);
            } else {
                all.put(name, parameter);
            }
        }
    }

    /** The canonical constructor: only its parameters have the annotations. */
    private static Constructor<?> constructor(Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors())
                .filter(constructor -> constructor.getParameterCount() == type.getRecordComponents().length)
                .findFirst()
                .orElseThrow();
    }

    private static String nameOf(Parameter parameter) {
        @Nullable Name given = parameter.getAnnotation(Name.class);
        return given != null ? given.value() : DataObjectPropertyName.toDashedForm(parameter.getName());
    }
}
