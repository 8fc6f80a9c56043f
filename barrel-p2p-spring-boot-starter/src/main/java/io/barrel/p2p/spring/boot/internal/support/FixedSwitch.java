package io.barrel.p2p.spring.boot.internal.support;

import io.barrel.p2p.BarrelP2p;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;

/**
 * A switch that decided at build time which beans exist. Ahead-of-time processing turns the definition of this bean
 * into code, so the bean knows the value of the build, and reports a different one at run time.
 */
public record FixedSwitch(
        String name, boolean byDefault, boolean atBuildTime, Environment environment, ListableBeanFactory beans)
        implements SmartInitializingSingleton {

    /** Reads a switch that decides about beans. */
    public static boolean read(
            BeanDefinitionRegistry registry, Environment environment, String name, boolean byDefault) {
        boolean value = Switches.read(environment, name, byDefault);
        String bean = FixedSwitch.class.getName() + "#" + name;
        if (SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING) && !registry.containsBeanDefinition(bean)) {
            registry.registerBeanDefinition(
                    bean,
                    BeanDefinitionBuilder.rootBeanDefinition(FixedSwitch.class)
                            .addConstructorArgValue(name)
                            .addConstructorArgValue(byDefault)
                            .addConstructorArgValue(value)
                            .getBeanDefinition());
        }
        return value;
    }

    @Override
    public void afterSingletonsInstantiated() {
        boolean now = Switches.read(environment, name, byDefault);
        if (now == atBuildTime) {
            return;
        }
        String cause =
                "%s=%s has no effect, because ahead-of-time processing (Spring AOT) has fixed it to %s at build time."
                        .formatted(name, now, atBuildTime);
        String fix = "Build with %s=%s, as in application.properties, or start without spring.aot.enabled."
                .formatted(name, now);
        if (beans.getBeanProvider(BarrelP2p.class).stream().findAny().isEmpty()) {
            LoggerFactory.getLogger(FixedSwitch.class).warn("{} {}", cause, fix);
        }
        IgnoredConfiguration.report(beans, name, cause, fix);
    }
}
