package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import io.barrel.p2p.test.QuicCluster;
import io.barrel.p2p.test.TestCluster;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Adds a cluster of the test kit, and makes its first node that of the application.
 *
 * @param virtualTime whether the cluster is in memory
 */
record P2pTestContextCustomizer(boolean virtualTime) implements ContextCustomizer {

    static final String CLUSTER = "p2pTestCluster";

    /** A lease would keep a lock by the clock of the database, however much virtual time has passed. */
    private static final PropertySource<?> LOCKS_WITHOUT_LEASES = new MapPropertySource(
            "p2pVirtualTime", Map.of(P2pProperties.PREFIX + ".shedlock.guarantee", "best-effort"));

    static P2pTestContextCustomizer of(Class<?> test) {
        P2pTest annotation = TestContextAnnotationUtils.findMergedAnnotation(test, P2pTest.class);
        return new P2pTestContextCustomizer(annotation != null && annotation.virtualTime());
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        if (beans instanceof BeanDefinitionRegistry registry) {
            registry.registerBeanDefinition(CLUSTER, closed(virtualTime ? inMemory(beans) : quic(beans)));
            RootBeanDefinition node = new RootBeanDefinition(
                    BarrelP2p.class,
                    () -> beans.getBean(CLUSTER, TestCluster.class).node(0).p2p());
            node.setDependsOn(CLUSTER);
            registry.registerBeanDefinition("barrelP2p", closed(node));
            if (virtualTime) {
                registry.registerBeanDefinition(VirtualTimeLifecycle.NAME, lifecycle(beans));
                context.getEnvironment().getPropertySources().addLast(LOCKS_WITHOUT_LEASES);
            }
        }
    }

    private static RootBeanDefinition quic(ConfigurableListableBeanFactory beans) {
        return new RootBeanDefinition(
                QuicCluster.class, () -> TestCluster.around(beans.getBean(BarrelP2pConfig.class)));
    }

    private static RootBeanDefinition inMemory(ConfigurableListableBeanFactory beans) {
        return new RootBeanDefinition(
                InMemoryCluster.class, () -> TestCluster.inMemoryAround(beans.getBean(BarrelP2pConfig.class)));
    }

    private static RootBeanDefinition lifecycle(ConfigurableListableBeanFactory beans) {
        Supplier<VirtualTimeLifecycle> supplier =
                () -> new VirtualTimeLifecycle(beans.getBean(CLUSTER, InMemoryCluster.class));
        return new RootBeanDefinition(VirtualTimeLifecycle.class, supplier);
    }

    private static RootBeanDefinition closed(RootBeanDefinition definition) {
        definition.setDestroyMethodName("close");
        return definition;
    }
}
