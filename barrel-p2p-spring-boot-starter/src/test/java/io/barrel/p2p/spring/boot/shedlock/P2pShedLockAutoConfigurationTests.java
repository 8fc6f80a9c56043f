package io.barrel.p2p.spring.boot.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** When the application gets a lock provider. */
@Tag("long")
@Tag("extended")
class P2pShedLockAutoConfigurationTests {

    private final MockNode mock = new MockNode();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(P2pAutoConfiguration.class, P2pShedLockAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node);

    @Test
    void providerIsThere() {
        runner.run(context -> {
            assertThat(context).hasSingleBean(LockProvider.class).hasSingleBean(P2pLockProvider.class);
            assertThat(context).hasSingleBean(LockDrainer.class);
        });
    }

    @Test
    void providerOfTheApplicationTakesPrecedence() {
        LockProvider own = mock();
        runner.withBean(LockProvider.class, () -> own)
                .run(context -> assertThat(context)
                        .hasSingleBean(LockProvider.class)
                        .doesNotHaveBean(P2pLockProvider.class)
                        .doesNotHaveBean(LockDrainer.class));
    }

    @Test
    void providerThatTheApplicationMadeIsWaitedForToo() {
        LockProvider wrapper = mock();
        runner.withBean("own", P2pLockProvider.class, () -> new P2pLockProvider(mock.node))
                .withBean("wrapper", LockProvider.class, () -> wrapper, definition -> definition.setPrimary(true))
                .run(context -> {
                    assertThat(context).hasSingleBean(P2pLockProvider.class).hasSingleBean(LockDrainer.class);
                    assertThat(context.getBean(LockProvider.class)).isSameAs(wrapper);
                });
    }

    @Test
    void withoutANodeOrShedLockThereIsNone() {
        runner.withPropertyValues("barrel.p2p.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(LockProvider.class));
        runner.withClassLoader(new FilteredClassLoader(LockProvider.class))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("p2pLockProvider"));
    }
}
