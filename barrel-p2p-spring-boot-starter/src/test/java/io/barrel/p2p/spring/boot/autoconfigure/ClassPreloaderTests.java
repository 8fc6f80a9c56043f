package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.OverridingClassLoader;
import org.springframework.util.ClassUtils;

class ClassPreloaderTests {

    @Test
    void rootsExist() {
        assertThat(ClassPreloader.ROOTS).allMatch(name -> ClassUtils.isPresent(name, null));
    }

    @Test
    void fieldsAreFollowedAndAMissingClassIsSkipped() throws Exception {
        assumeThat(Runtime.getRuntime().availableProcessors()).isGreaterThan(1);
        Set<String> requested = ConcurrentHashMap.newKeySet();
        ClassLoader loader = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
                if (name.equals(ScheduleReplica.class.getName())) {
                    throw new NoClassDefFoundError(name);
                }
                requested.add(name);
                return name.equals(ClassPreloader.class.getName());
            }
        };

        try (AutoCloseable preloader =
                (AutoCloseable) BeanUtils.instantiateClass(loader.loadClass(ClassPreloader.class.getName()))) {
            ((InitializingBean) preloader).afterPropertiesSet();

            await().untilAsserted(() -> assertThat(requested)
                    .contains(NodeMachine.class.getName(), "io.netty.buffer.AdaptivePoolingAllocator"));
        }
    }
}
