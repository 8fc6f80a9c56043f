package io.barrel.p2p.spring.boot.autoconfigure;

import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The keys that the application reads itself. They are taken from declarations, so lazy beans count too. */
final class ApplicationKeys {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");

    /** The names in the placeholders of all property values, and of the annotations in all beans. */
    final Set<String> placeholders = new HashSet<>();

    /** The names of the fields of all {@link ConfigurationProperties} but ours, with their prefixes. */
    final Set<String> bound = new HashSet<>();

    ApplicationKeys(ConfigurableEnvironment environment, ListableBeanFactory beans) {
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                forEach(enumerable.getPropertyNames(), key -> addPlaceholders(String.valueOf(source.getProperty(key))));
            }
        }
        List<Class<?>> ours = KnownProperties.types();
        forEach(beans.getBeanDefinitionNames(), bean -> {
            Class<?> type = beans.getType(bean, false);
            if (type != null && !ours.contains(type)) {
                addBean(type, beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false));
            }
        });
    }

    /** A value that cannot be decrypted, or a class whose optional library is missing, must not fail the start. */
    private static void forEach(String[] names, Consumer<String> reader) {
        for (String name : names) {
            try {
                reader.accept(name);
            } catch (RuntimeException | LinkageError e) {
                // Without the message, which may quote a secret.
                LoggerFactory.getLogger(ApplicationKeys.class).debug("{} cannot be read: {}", name, e.getClass());
            }
        }
    }

    private void addBean(Class<?> type, @Nullable ConfigurationProperties properties) {
        ReflectionUtils.doWithFields(type, field -> {
            addPlaceholders(Arrays.toString(field.getAnnotations()));
            if (properties != null) {
                bound.add(properties.prefix() + "." + DataObjectPropertyName.toDashedForm(field.getName()));
            }
        });
        ReflectionUtils.doWithMethods(type, this::addAnnotations);
        List.of(ClassUtils.getUserClass(type).getDeclaredConstructors()).forEach(this::addAnnotations);
    }

    private void addAnnotations(Executable code) {
        addPlaceholders(Arrays.toString(code.getAnnotations()) + Arrays.deepToString(code.getParameterAnnotations()));
    }

    private void addPlaceholders(String text) {
        PLACEHOLDER.matcher(text).results().forEach(found -> placeholders.add(found.group(1)));
    }
}
