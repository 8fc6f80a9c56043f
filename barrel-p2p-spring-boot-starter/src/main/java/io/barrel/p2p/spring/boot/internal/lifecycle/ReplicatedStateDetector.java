package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;

/** Detects whether the beans of a context use maps, reminders or jobs. If in doubt, assumes so. Creates no bean. */
final class ReplicatedStateDetector {

    private static final Logger log = LoggerFactory.getLogger(ReplicatedStateDetector.class);

    private static final String STARTER = "io.barrel.p2p.spring.boot.";

    /** By name, because the packages of some of them depend on this one. */
    private static final Set<String> MAPS_AND_REMINDERS = Set.of(
            "io.barrel.p2p.map.ReplicatedMaps",
            "io.barrel.p2p.map.ReplicatedMap",
            "io.barrel.p2p.schedule.Reminders",
            STARTER + "map.P2pMaps",
            STARTER + "schedule.P2pReminders");

    private static final Set<String> OTHER_TYPES = Set.of(
            BarrelP2p.class.getName(), "io.barrel.p2p.store.Synchronization", "io.barrel.p2p.schedule.Schedules");

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;

    ReplicatedStateDetector(ConfigurableApplicationContext context) {
        this.context = context;
        this.beans = context.getBeanFactory();
    }

    Collection<ReplicatedStateUser> users() {
        return Stream.of(beans.getBeanNamesForType(ReplicatedStateUser.class, false, false))
                .filter(beans::containsSingleton)
                .map(name -> beans.getBean(name, ReplicatedStateUser.class))
                .toList();
    }

    /** Whether they are used for sure, and cannot only be looked up. */
    boolean isCertain() {
        return isRequested() || injectsMapsOrReminders();
    }

    private boolean isRequested() {
        // These two beans are lazy: if they exist, they were requested.
        return beans.containsSingleton("p2pMaps")
                || beans.containsSingleton("p2pTypedReminders")
                || users().stream().anyMatch(ReplicatedStateUser::usesState);
    }

    boolean exists() {
        return context.getEnvironment().getProperty("spring.main.lazy-initialization", Boolean.class, false)
                || isRequested()
                || Stream.of(beans.getBeanDefinitionNames()).anyMatch(bean -> isUser(bean, false));
    }

    /**
     * Whether a bean of the application, lazy or not, is given maps or reminders. A provider of them does not count.
     */
    boolean injectsMapsOrReminders() {
        return Stream.of(beans.getBeanDefinitionNames()).anyMatch(bean -> isUser(bean, true));
    }

    /** @param certain whether only maps and reminders count, and only if the bean is given them directly */
    private boolean isUser(String bean, boolean certain) {
        Predicate<@Nullable Class<?>> wanted =
                certain ? ReplicatedStateDetector::isMapOrReminder : ReplicatedStateDetector::isState;
        if (!(beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition)
                || definition.isAbstract()) {
            return false;
        }
        Class<?> type = beans.getType(bean, false);
        Method factory = definition.getResolvedFactoryMethod();
        if (type == null || isOfStarter(factory == null ? type : factory.getDeclaringClass())) {
            return false;
        }
        if (Stream.of(beans.getDependenciesForBean(bean))
                .anyMatch(other -> beans.containsBean(other) && wanted.test(beans.getType(other, false)))) {
            return true;
        }
        // Providers, and beans that are created later, have no dependencies yet. A runner can look up anything in a
        // context.
        boolean runner =
                ApplicationRunner.class.isAssignableFrom(type) || CommandLineRunner.class.isAssignableFrom(type);
        try {
            return declaredTypes(type, factory).stream()
                    .map(ResolvableType::forType)
                    .anyMatch(declared ->
                            wanted.test(declared.resolve()) || (!certain && canLookUpState(declared, runner)));
        } catch (LinkageError | TypeNotPresentException e) {
            log.debug("Bean '{}' is not searched for maps, reminders and jobs: a class is missing", bean, e);
            return false;
        }
    }

    private static List<Type> declaredTypes(Class<?> type, @Nullable Method factory) {
        List<Type> types = new ArrayList<>();
        if (factory != null) {
            types.addAll(List.of(factory.getGenericParameterTypes()));
        }
        for (Class<?> level = type; level != null && !isOfPlatform(level); level = level.getSuperclass()) {
            for (Field field : level.getDeclaredFields()) {
                types.add(field.getGenericType());
            }
            for (Executable constructor : level.getDeclaredConstructors()) {
                types.addAll(List.of(constructor.getGenericParameterTypes()));
            }
        }
        return types;
    }

    private static boolean canLookUpState(ResolvableType declared, boolean runner) {
        return Stream.of(declared.resolveGenerics()).anyMatch(ReplicatedStateDetector::isState)
                || (runner && BeanFactory.class.isAssignableFrom(declared.toClass()));
    }

    private static boolean isState(@Nullable Class<?> type) {
        return isMapOrReminder(type) || (type != null && OTHER_TYPES.contains(type.getName()));
    }

    private static boolean isMapOrReminder(@Nullable Class<?> type) {
        return type != null && MAPS_AND_REMINDERS.contains(type.getName());
    }

    private static boolean isOfPlatform(Class<?> type) {
        return type.getName().startsWith("java.") || type.getName().startsWith("org.springframework.");
    }

    private static boolean isOfStarter(Class<?> type) {
        return type.getName().startsWith(STARTER)
                && type.getProtectionDomain().equals(ReplicatedStateDetector.class.getProtectionDomain());
    }
}
