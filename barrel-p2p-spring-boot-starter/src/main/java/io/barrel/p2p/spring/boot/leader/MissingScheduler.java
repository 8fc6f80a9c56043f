package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.io.IOException;
import java.util.Collection;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Refuses a {@code @Scheduled} {@link LeaderOnly} method if no class of the application has {@code @EnableScheduling}.
 * A test may leave that annotation out, and a profile or a condition may turn it off.
 */
final class MissingScheduler {

    private MissingScheduler() {}

    /** Throws {@link InvalidMethodException} for the first such method. */
    static void refuse(ConfigurableListableBeanFactory beans, Collection<AnnotatedMethod> methods) {
        if (beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false).length > 0
                || !AutoConfigurationPackages.has(beans)
                || AotDetector.useGeneratedArtifacts()
                || ClassUtils.isPresent("org.springframework.test.context.TestContext", beans.getBeanClassLoader())) {
            return;
        }
        methods.stream()
                .filter(method -> ScheduledInterval.of(method) != null)
                .findFirst()
                .filter(method -> AutoConfigurationPackages.get(beans).stream().noneMatch(name -> enables(beans, name)))
                .ifPresent(method -> {
                    throw method.invalid(
                            "is @Scheduled, but would never run, because scheduling is not enabled",
                            "Add @EnableScheduling to a configuration class, or use @P2pScheduled, which needs none.");
                });
    }

    /** Searches the whole domain of a package, such as {@code com.acme}, because other modules may be there. */
    private static boolean enables(ConfigurableListableBeanFactory beans, String packageName) {
        String domain = packageName.replaceFirst("^([^.]+)\\.([^.]+).*", "$1/$2");
        var classes = new PathMatchingResourcePatternResolver(beans.getBeanClassLoader());
        MetadataReaderFactory readers = MetadataReaderFactory.create(classes);
        try {
            for (Resource file : classes.getResources("classpath*:" + domain + "/**/*.class")) {
                if (readers.getMetadataReader(file)
                        .getAnnotationMetadata()
                        .isAnnotated(EnableScheduling.class.getName())) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            LoggerFactory.getLogger(MissingScheduler.class).debug("The classes of {} cannot be read", packageName, e);
            return true;
        }
    }
}
