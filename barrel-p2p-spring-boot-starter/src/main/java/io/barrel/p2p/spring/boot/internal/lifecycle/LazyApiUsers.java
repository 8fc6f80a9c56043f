package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.method.FieldUses;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the beans that are given the cluster's API, and that only lazy initialization has left uncreated. Such a bean
 * may register a candidacy, a listener or a job, although no other bean needs it. Creates no bean. Used by the thread
 * that starts a context.
 */
final class LazyApiUsers implements BeanFactoryPostProcessor {

    private static final Logger log = LoggerFactory.getLogger(LazyApiUsers.class);

    private static final List<String> INJECTIONS = List.of(
            "org.springframework.beans.factory.annotation.Autowired",
            "jakarta.inject.Inject",
            "jakarta.annotation.Resource");

    /** The beans that were declared as lazy. */
    private Set<String> declaredLazy = Set.of();

    /** Must run before Spring Boot makes all other beans lazy. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        declaredLazy = Set.copyOf(Stream.of(beans.getBeanDefinitionNames())
                .filter(bean -> beans.getBeanDefinition(bean).isLazyInit())
                .toList());
    }

    /** Their names for {@code getBean}, in the order of their definitions. */
    List<String> in(ConfigurableListableBeanFactory beans) {
        List<String> users = new ArrayList<>();
        for (String bean : beans.getBeanDefinitionNames()) {
            if (!beans.containsSingleton(bean)
                    && beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition
                    && definition.isLazyInit()
                    && !definition.isAbstract()
                    // Spring Cloud creates the beans of its scope at the start, unless they are lazy.
                    && (definition.isSingleton() || "refresh".equals(definition.getScope()))) {
                addIfUser(beans, bean, definition.getResolvedFactoryMethod(), users);
            }
        }
        return users;
    }

    private void addIfUser(
            ConfigurableListableBeanFactory beans, String bean, @Nullable Method factory, List<String> users) {
        try {
            String name = beans.isFactoryBean(bean) ? BeanFactory.FACTORY_BEAN_PREFIX + bean : bean;
            Class<?> type = beans.getType(name, false);
            if (type != null
                    && !isOurs(factory == null ? type : factory.getDeclaringClass())
                    && !isDeclaredLazy(bean, type, factory)
                    && (isGivenApi(type) || (factory != null && isGivenApi(factory)))) {
                users.add(name);
            }
        } catch (RuntimeException | LinkageError e) {
            log.debug("Bean '{}' stays lazy: a class that it refers to is missing", bean, e);
        }
    }

    /** Ahead-of-time processing writes every lazy definition as a declared one, so only annotations tell them apart. */
    private boolean isDeclaredLazy(String bean, Class<?> type, @Nullable Method factory) {
        if (!AotDetector.useGeneratedArtifacts()) {
            return declaredLazy.contains(bean);
        }
        return factory == null ? hasLazy(type) : hasLazy(factory) || hasLazy(factory.getDeclaringClass());
    }

    private static boolean hasLazy(AnnotatedElement element) {
        return MergedAnnotations.from(element).isPresent(Lazy.class);
    }

    private static boolean isGivenApi(Method factory) {
        return hasApi(factory.getGenericParameterTypes())
                || (!Modifier.isStatic(factory.getModifiers())
                        && isGivenApi(factory.getDeclaringClass())
                        && readsApi(factory));
    }

    /** A {@code @Bean} method can also use what its configuration class was given. */
    private static boolean readsApi(Method factory) {
        Class<?> configuration = factory.getDeclaringClass();
        FieldUses uses = new FieldUses(configuration);
        return !uses.isKnown(configuration)
                || Stream.of(configuration.getNestMembers()).anyMatch(inner -> createsInner(factory, inner))
                || uses.readBy(factory).stream()
                        .map(name -> ReflectionUtils.findField(configuration, name))
                        .anyMatch(field -> field != null && hasApi(field.getGenericType()));
    }

    /** An inner or anonymous class can read the field later. */
    private static boolean createsInner(Method factory, Class<?> inner) {
        return factory.equals(inner.getEnclosingMethod())
                || (inner.isMemberClass()
                        && !Modifier.isStatic(inner.getModifiers())
                        && factory.getReturnType().isAssignableFrom(inner));
    }

    private static boolean isGivenApi(Class<?> type) {
        for (Class<?> level = type; level != null; level = level.getSuperclass()) {
            if (injectsApi(level)) {
                return true;
            }
        }
        return Stream.of(type.getDeclaredConstructors()).anyMatch(each -> hasApi(each.getGenericParameterTypes()));
    }

    private static boolean injectsApi(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                        .anyMatch(field -> hasApi(field.getGenericType()) && isInjected(field))
                || Stream.of(type.getDeclaredMethods())
                        .anyMatch(method -> hasApi(method.getGenericParameterTypes()) && isInjected(method));
    }

    private static boolean isInjected(AnnotatedElement member) {
        return INJECTIONS.stream().anyMatch(MergedAnnotations.from(member)::isPresent);
    }

    /** Also within a provider, an {@code Optional} or a collection. */
    private static boolean hasApi(Type... types) {
        return Stream.of(types)
                .map(ResolvableType::forType)
                .anyMatch(type -> isOurs(type.resolve())
                        || Stream.of(type.resolveGenerics()).anyMatch(LazyApiUsers::isOurs));
    }

    /** Whether the core or the starter has that class. */
    private static boolean isOurs(@Nullable Class<?> type) {
        if (type == null || !type.getName().startsWith("io.barrel.p2p.")) {
            return false;
        }
        ProtectionDomain jar = type.getProtectionDomain();
        return jar.equals(BarrelP2p.class.getProtectionDomain())
                || jar.equals(LazyApiUsers.class.getProtectionDomain());
    }
}
