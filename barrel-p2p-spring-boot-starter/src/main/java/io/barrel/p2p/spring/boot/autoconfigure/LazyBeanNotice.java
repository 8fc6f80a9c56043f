package io.barrel.p2p.spring.boot.autoconfigure;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Names the lazy beans whose class cannot be searched for annotations, because only creating them would reveal it.
 * Creating them would undo the laziness, and could fail the start. Most have no annotation, so this is no warning.
 */
record LazyBeanNotice(ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {

    private static final Logger logger = LoggerFactory.getLogger(LazyBeanNotice.class);

    private static final List<String> LIBRARIES = List.of("org.springframework.", "io.barrel.p2p.spring.boot.");

    @Override
    public void afterSingletonsInstantiated() {
        List<String> unknown = Stream.of(beans.getBeanDefinitionNames())
                .filter(this::hidesItsClass)
                .toList();
        if (!unknown.isEmpty()) {
            logger.info(
                    "The classes of the lazy beans {} are unknown, so any jobs, listeners, handlers or services in them"
                            + " are ignored. If a bean has some, declare its class as the return type of its @Bean"
                            + " method, or add @Lazy(false).",
                    unknown);
        }
    }

    private boolean hidesItsClass(String bean) {
        if (beans.containsSingleton(bean)
                || !(beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition)) {
            return false;
        }
        Method factory = definition.getResolvedFactoryMethod();
        return factory != null
                && definition.isSingleton()
                && !BeanUtils.isSimpleProperty(factory.getReturnType())
                && LIBRARIES.stream().noneMatch(factory.getDeclaringClass().getName()::startsWith)
                && (factory.getReturnType() == Object.class
                        || Modifier.isAbstract(factory.getReturnType().getModifiers()));
    }
}
