package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.store.Synchronization;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.wire.NodeId;
import jakarta.annotation.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.GenericApplicationContext;

/** Which beans of an application with lazy initialization exist when its runners are called. */
class LazyInitializationTests {

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.inMemory(1);

    private final TestNode node = cluster.add();

    @ImportAutoConfiguration({P2pAutoConfiguration.class, P2pCapabilitiesAutoConfiguration.class})
    static class App {}

    record ByConstructor(Schedules schedules) {}

    record ByProvider(ObjectProvider<Schedules> schedules) {}

    static class ByField {

        @Autowired
        @Nullable
        Roster roster;
    }

    static class ByInheritedField extends ByField {}

    static class BySetter {

        @Resource
        void setRoster(Roster roster) {}
    }

    record ByFactoryBean(Roster roster) implements FactoryBean<Duration> {

        @Override
        public Duration getObject() {
            throw new AssertionError("Nobody needs the product");
        }

        @Override
        public Class<?> getObjectType() {
            return Duration.class;
        }
    }

    static class ByParameter {

        @Bean
        Candidacy subject(LeaderElection elections) {
            return elections.campaign("feed");
        }
    }

    record ByConfiguration(LeaderElection elections) {

        @Bean
        Duration unrelated() {
            throw new AssertionError("Nobody needs it");
        }

        @Bean
        Candidacy subject() {
            return elections.campaign("feed");
        }
    }

    record ByAnonymousClass(Roster roster) {

        @Bean
        InitializingBean subject() {
            return new InitializingBean() {
                @Override
                public void afterPropertiesSet() {
                    assertThat(roster).isNotNull();
                }
            };
        }
    }

    static class Unrelated {

        @Nullable
        NodeId lastCaller;
    }

    @Lazy
    record DeclaredLazy(Roster roster) {}

    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    record Prototype(Roster roster) {

        Prototype {
            throw new AssertionError("Nobody needs it");
        }
    }

    static class LazyMethod {

        @Bean
        @Lazy
        Candidacy subject(LeaderElection elections) {
            return elections.campaign("feed");
        }
    }

    static class Reader {

        Reader(Synchronization synchronization, ReplicatedMaps maps) {
            assertThat(synchronization.status().hasBeenSynchronized()).isTrue();
            Optional<String> limit =
                    maps.map("settings", MapFormat.TEXT, MapFormat.TEXT).get("limit");
            throw new IllegalStateException("the limit is " + limit.orElse("missing"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                ByConstructor.class,
                ByProvider.class,
                ByField.class,
                ByInheritedField.class,
                BySetter.class,
                ByFactoryBean.class
            })
    void beanThatIsGivenTheApiIsCreated(Class<?> bean) {
        assertThat(singletonsOfRunner("subject", bean, false)).contains("subject");
    }

    @ParameterizedTest
    @ValueSource(classes = {ByParameter.class, ByConfiguration.class, ByAnonymousClass.class})
    void beanMethodThatIsGivenTheApiIsCalled(Class<?> configuration) {
        assertThat(singletonsOfRunner("configuration", configuration, false)).contains("subject");
    }

    @ParameterizedTest
    @ValueSource(classes = {Unrelated.class, Prototype.class})
    void otherBeanIsNotCreated(Class<?> bean) {
        assertThat(singletonsOfRunner("subject", bean, false)).doesNotContain("subject");
    }

    @Test
    void beanThatIsDeclaredLazyInCodeStaysLazy() {
        assertThat(singletonsOfRunner("subject", ByConstructor.class, true)).doesNotContain("subject");
    }

    @ParameterizedTest
    @ValueSource(classes = {DeclaredLazy.class, LazyMethod.class})
    void annotatedBeanStaysLazy(Class<?> bean) {
        assertThat(singletonsOfRunner("annotated", bean, false)).doesNotContain("annotated", "subject");
    }

    @Test
    void constructorSeesTheDataOfTheClusterAndItsFailureFailsTheStart() {
        cluster.node(0)
                .p2p()
                .maps()
                .map("settings", MapFormat.TEXT, MapFormat.TEXT)
                .put("limit", "500");

        assertThatExceptionOfType(BeanCreationException.class)
                .isThrownBy(() -> singletonsOfRunner("subject", Reader.class, false))
                .havingRootCause()
                .withMessage("the limit is 500");
    }

    private List<String> singletonsOfRunner(String name, Class<?> bean, boolean declaredLazy) {
        List<String> singletons = new ArrayList<>();
        ApplicationContextInitializer<GenericApplicationContext> beans = context -> {
            context.getBeanFactory().registerSingleton("barrelP2p", node.p2p());
            // The cluster starts and stops its nodes.
            List.of("p2pEngineLifecycle", "p2pLeaveLifecycle")
                    .forEach(lifecycle -> context.getBeanFactory().registerSingleton(lifecycle, new Object()));
            context.registerBean(name, bean, definition -> {
                if (declaredLazy) {
                    definition.setLazyInit(true);
                }
            });
            context.registerBean(
                    ApplicationRunner.class,
                    () -> arguments ->
                            singletons.addAll(List.of(context.getBeanFactory().getSingletonNames())));
        };
        new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .lazyInitialization(true)
                .initializers(beans)
                .run("--spring.main.banner-mode=off")
                .close();
        assertThat(singletons).contains("barrelP2p");
        return singletons;
    }
}
