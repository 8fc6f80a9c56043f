package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.AnnotationMetadata;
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
                .filter(method -> !mayEnableScheduling(beans))
                .ifPresent(method -> {
                    throw method.invalid(
                            "is @Scheduled, but would never run, because scheduling is not enabled",
                            "Add @EnableScheduling to a configuration class, or use @P2pScheduled, which needs none.");
                });
    }

    private static boolean mayEnableScheduling(ConfigurableListableBeanFactory beans) {
        var classes = new PathMatchingResourcePatternResolver(beans.getBeanClassLoader());
        MetadataReaderFactory readers = MetadataReaderFactory.create(classes);
        try {
            for (String pattern : classFiles(beans)) {
                for (Resource file : classes.getResources("classpath*:" + pattern + ".class")) {
                    AnnotationMetadata type = readers.getMetadataReader(file).getAnnotationMetadata();
                    if (type.isAnnotated(EnableScheduling.class.getName())) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException e) {
            LoggerFactory.getLogger(MissingScheduler.class).debug("The application's classes cannot be read", e);
            return true;
        }
    }

    /** The conditional classes of libraries, and the application's whole domain, such as {@code com.acme}. */
    private static List<String> classFiles(ConfigurableListableBeanFactory beans) {
        List<String> patterns = new ArrayList<>();
        for (String source : ConditionEvaluationReport.get(beans)
                .getConditionAndOutcomesBySource()
                .keySet()) {
            if (!source.contains("#") && !source.startsWith("org.springframework.")) {
                patterns.add(ClassUtils.convertClassNameToResourcePath(source));
            }
        }
        for (String name : AutoConfigurationPackages.get(beans)) {
            patterns.add(name.replaceFirst("^([^.]+)\\.([^.]+).*", "$1/$2") + "/**/*");
        }
        return patterns;
    }
}
