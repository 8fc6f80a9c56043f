package io.barrel.p2p.spring.boot.shedlock;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

/** Finds the locks of methods with {@code @Scheduled}. With {@code @Async}, the stack does not show their scheduler. */
final class ScheduledLocks {

    /** By name, because the starter does not depend on shedlock-spring. */
    private static final String ANNOTATION = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

    private ScheduledLocks() {}

    /** The names of those locks among the singletons of a factory. */
    static Set<String> of(ConfigurableListableBeanFactory beans) {
        Set<String> names = new HashSet<>();
        for (String bean : beans.getSingletonNames()) {
            Object singleton = beans.getSingleton(bean);
            if (singleton != null && AopUtils.isAopProxy(singleton)) {
                ReflectionUtils.doWithMethods(
                        AopUtils.getTargetClass(singleton),
                        method -> add(method, beans, names),
                        ReflectionUtils.USER_DECLARED_METHODS);
            }
        }
        return names;
    }

    private static void add(Method method, ConfigurableListableBeanFactory beans, Set<String> names) {
        MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
        MergedAnnotation<?> lock = annotations.get(ANNOTATION);
        if (lock.isPresent() && annotations.isPresent(Scheduled.class)) {
            String name = beans.resolveEmbeddedValue(lock.getString("name"));
            if (name != null) {
                names.add(name);
            }
        }
    }
}
