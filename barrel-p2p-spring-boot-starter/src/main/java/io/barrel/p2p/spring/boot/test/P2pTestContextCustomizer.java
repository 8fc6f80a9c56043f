package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import io.barrel.p2p.test.QuicCluster;
import io.barrel.p2p.test.TestCluster;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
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
