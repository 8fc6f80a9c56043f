package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.PlaceholderConfigurerSupport;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.expression.ExpressionException;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Keeps live properties from becoming code. Spring resolves the placeholders of a {@code @Value} first and then
 * evaluates the result, so {@code #} and <code>{6 * 7}</code> side by side are an expression, and a quote ends a string
 * inside one. The guard surrounds the resolution with two resolvers, and compares the result with the one for neutral
 * values. Any thread.
 */
final class ExpressionGuard implements BeanFactoryPostProcessor, PriorityOrdered {

    /** Valid in a string and as an operand. */
    private static final String NEUTRAL = "0";

    /** A placeholder within the name of another one, as in <code>${shop.${shop.tier}.limit}</code>. */
    private static final Pattern IN_A_NAME = Pattern.compile("\\$\\{[^{}:]*\\$\\{([^{}:]+)");

    /** From the first resolver to the last. */
    private final ThreadLocal<String> unresolved = new ThreadLocal<>();

    /** Null without live properties. */
    private @Nullable ConfigurableListableBeanFactory beans;

    /** Before the configurers add their resolvers. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
        Environment environment =
                factory.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
        if (!Binder.get(environment)
                .bind(P2pProperties.PREFIX + ".map.properties", String[].class)
                .isBound()) {
            return;
        }
        beans = factory;
        factory.addEmbeddedValueResolver(text -> {
            unresolved.set(text);
            return text;
        });
        if (factory.getBeanNamesForType(PlaceholderConfigurerSupport.class, true, false).length == 0) {
            // The context adds this default only if there is no resolver.
            factory.addEmbeddedValueResolver(environment::resolvePlaceholders);
        }
    }

    /** Adds the last resolver. If live properties change an expression, it resolves the text without them. */
    void watch(LivePropertySource source, Problems problems) {
        ConfigurableListableBeanFactory factory = beans;
        if (factory == null) {
            return;
        }
        factory.addEmbeddedValueResolver(resolved -> {
            String text = unresolved.get();
            unresolved.remove();
            if (text == null || source.isSubstituting() || !(resolved.contains("#{") || resolved.contains("${"))) {
                return resolved;
            }
            Set<String> used = new HashSet<>();
            Supplier<String> again = () -> Objects.requireNonNullElse(factory.resolveEmbeddedValue(text), "");
            Supplier<String> neutral = () -> source.substituting(
                    property -> {
                        used.add(property);
                        return neutral(text, property, source.getSource().getOrDefault(property, NEUTRAL));
                    },
                    again);
            if (differsOnlyInData(resolved, neutral)) {
                return resolved;
            }
            used.forEach(property -> report(property, problems));
            return source.substituting(property -> null, again);
        });
    }

    /** A word that selects another property stays, because a neutral value would select none. */
    private static String neutral(String text, String property, String value) {
        boolean selects =
                IN_A_NAME.matcher(text).results().anyMatch(name -> name.group(1).equals(property));
        return (selects && value.matches("[\\w-]+")) ? value : NEUTRAL;
    }

    /** Spring resolves the placeholders of a {@code Resource} twice, so values must not form one either. */
    private static boolean differsOnlyInData(String resolved, Supplier<String> neutral) {
        try {
            String other = neutral.get();
            return resolved.equals(other)
                    || (resolved.contains("${") == other.contains("${")
                            && ExpressionShape.allIn(resolved).equals(ExpressionShape.allIn(other)));
        } catch (ExpressionException | PlaceholderResolutionException e) {
            // A value breaks the expression, or is a part of its syntax or of a name in it.
            return false;
        }
    }

    private static void report(String property, Problems problems) {
        problems.record(LiveProperties.problem(
                property,
                "A @Value does not get it from the map " + LiveProperties.MAP
                        + ", because live properties would become code of an expression there.",
                "Correct the entry, or bind the property with @ConfigurationProperties."));
    }
}
