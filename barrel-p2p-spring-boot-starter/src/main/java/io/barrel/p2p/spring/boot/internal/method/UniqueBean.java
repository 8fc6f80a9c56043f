package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.util.Collection;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;

/** Resolves a bean of which exactly one is needed, although an application may have several. */
public final class UniqueBean {

    private UniqueBean() {}

    /**
     * Returns the bean.
     *
     * @param dependent the dependent, as the beginning of a sentence
     * @param bean gets it from Spring
     * @return null if there is none
     * @throws InvalidMethodException if its type, or one that it depends on, has several beans and none is primary
     */
    public static <T> @Nullable T neededBy(String dependent, Supplier<@Nullable T> bean) {
        try {
            return bean.get();
        } catch (BeansException e) {
            if (NestedExceptionUtils.getMostSpecificCause(e) instanceof NoUniqueBeanDefinitionException several) {
                throw new InvalidMethodException(
                        dependent + " needs a " + type(several) + ", and there are " + several.getNumberOfBeansFound()
                                + ": " + names(several),
                        "Put @Primary on one of them.",
                        e);
            }
            throw e;
        }
    }

    private static String type(NoUniqueBeanDefinitionException several) {
        ResolvableType type = several.getResolvableType();
        return type == null ? "bean" : type.toClass().getSimpleName();
    }

    private static String names(NoUniqueBeanDefinitionException several) {
        Collection<String> names = several.getBeanNamesFound();
        return names == null
                ? "one is needed"
                : names.stream().map(name -> "'" + name + "'").collect(Collectors.joining(" and "));
    }
}
