package io.barrel.p2p.spring.boot.internal.method;

import java.util.Objects;
import java.util.function.Consumer;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;

/** Resolves placeholders and expressions in texts of annotations. */
public final class AnnotationText {

    private AnnotationText() {}

    /**
     * Resolves a text.
     *
     * @param check throws {@link IllegalArgumentException} if the result is not valid
     * @throws IllegalArgumentException if the text cannot be resolved or is not valid
     * @throws BeansException if an expression fails
     */
    public static String resolve(ConfigurableBeanFactory beans, String text, Consumer<String> check) {
        String resolved = Objects.requireNonNullElse(new EmbeddedValueResolver(beans).resolveStringValue(text), "");
        check.accept(resolved);
        if (resolved.contains("${")) {
            // Spring leaves an unknown placeholder in the text if placeholders are not strict.
            throw new IllegalArgumentException("there is no such property");
        }
        return resolved;
    }
}
