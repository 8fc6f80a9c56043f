package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.ServiceUnregistered;
import io.barrel.p2p.event.ServiceUpdated;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.internal.cloud.P2pDiscoveryClient;
import io.barrel.p2p.spring.boot.internal.cloud.P2pReactiveDiscoveryClient;
import io.barrel.p2p.spring.boot.internal.cloud.WebAnnouncer;
import io.barrel.p2p.spring.boot.internal.cloud.WebInstances;
import io.barrel.p2p.spring.boot.internal.cloud.WebPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.CommonsClientAutoConfiguration;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ApplicationListener;

/** When Spring Cloud finds web endpoints, and when the application's own is announced. */
class P2pCloudAutoConfigurationTests {

    private static final String LISTED = "spring.cloud.discovery.client.simple.instances.orders[0].uri=http://listed";

    private final MockNode mock = new MockNode();

    private final AutoConfigurations configurations = AutoConfigurations.of(
            P2pAutoConfiguration.class,
            P2pDiscoveryClientAutoConfiguration.class,
            P2pWebAnnouncementAutoConfiguration.class,
            P2pLoadBalancerAutoConfiguration.class,
            CompositeDiscoveryClientAutoConfiguration.class,
            SimpleDiscoveryClientAutoConfiguration.class,
            CommonsClientAutoConfiguration.class,
            UtilAutoConfiguration.class);

    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withConfiguration(configurations).withBean(BarrelP2p.class, () -> mock.node);

    private final WebApplicationContextRunner web = new WebApplicationContextRunner()
            .withConfiguration(configurations)
            .withBean(BarrelP2p.class, () -> mock.node)
            .withPropertyValues("spring.application.name=orders");

    @Test
    void discoveryClientsAreThere() {
        runner.withPropertyValues("barrel.p2p.cloud.order=7").run(context -> {
            assertThat(context).hasSingleBean(P2pReactiveDiscoveryClient.class);
            assertThat(context.getBean(P2pDiscoveryClient.class).getOrder()).isEqualTo(7);
            assertThat(context.getBean(CompositeDiscoveryClient.class).getDiscoveryClients())
                    .hasAtLeastOneElementOfType(P2pDiscoveryClient.class);
        });
    }

    @ParameterizedTest
    @CsvSource({"0, listed", "1, listed", "-1, 10.0.0.2"})
    void otherClientsComeFirstUnlessTheOrderIsNegative(int order, String host) {
        announce("orders");
        announce("prices");
        runner.withConfiguration(AutoConfigurations.of(
                        ReactiveCompositeDiscoveryClientAutoConfiguration.class,
                        SimpleReactiveDiscoveryClientAutoConfiguration.class))
                .withPropertyValues("barrel.p2p.cloud.order=" + order, LISTED)
                .run(context -> {
                    DiscoveryClient blocking = context.getBean(DiscoveryClient.class);
                    ReactiveDiscoveryClient reactive = context.getBean(ReactiveDiscoveryClient.class);

                    assertThat(hosts(blocking.getInstances("orders"))).containsExactly(host);
                    assertThat(hosts(reactive.getInstances("orders").toIterable()))
                            .containsExactly(host);
                    assertThat(hosts(blocking.getInstances("prices"))).containsExactly("10.0.0.2");
                    assertThat(hosts(reactive.getInstances("prices").toIterable()))
                            .containsExactly("10.0.0.2");
                });
    }

    @Test
    void clientOfAParentContextComesFirstToo() {
        announce("orders");
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        SimpleDiscoveryClientAutoConfiguration.class, UtilAutoConfiguration.class))
                .withPropertyValues(LISTED)
                .run(bootstrap -> new ApplicationContextRunner()
                        .withParent(bootstrap)
                        .withConfiguration(AutoConfigurations.of(
                                P2pAutoConfiguration.class,
                                P2pDiscoveryClientAutoConfiguration.class,
                                CompositeDiscoveryClientAutoConfiguration.class))
                        .withBean(BarrelP2p.class, () -> mock.node)
                        .run(context -> assertThat(hosts(
                                        context.getBean(DiscoveryClient.class).getInstances("orders")))
                                .containsExactly("listed")));
    }

    /** The registry warns of each look-up before the node has started. */
    @Test
    void callWhileBeansAreCreatedDoesNotAskTheRegistry() {
        runner.withPropertyValues("barrel.p2p.cloud.order=-1", LISTED)
                .withBean(EarlyCaller.class)
                .run(context -> {
                    assertThat(context.getBean(EarlyCaller.class).hosts).containsExactly("listed");
                    then(mock.services.registry).shouldHaveNoInteractions();
                });
    }

    private void announce(String application) {
        String service = "web:" + application;
        given(mock.services.registry.lookup(service))
                .willReturn(List.of(new ServiceInstance(
                        service, MockNode.ACTIVE, Map.of("host", "10.0.0.2", "port", "80"), MockNode.START)));
    }

    private static List<String> hosts(Iterable<org.springframework.cloud.client.ServiceInstance> instances) {
        List<String> hosts = new ArrayList<>();
        instances.forEach(instance -> hosts.add(instance.getHost()));
        return hosts;
    }

    @Test
    void withoutSpringCloudNothingChanges() {
        new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        P2pAutoConfiguration.class,
                        P2pDiscoveryClientAutoConfiguration.class,
                        P2pWebAnnouncementAutoConfiguration.class,
                        P2pLoadBalancerAutoConfiguration.class))
                .withBean(BarrelP2p.class, () -> mock.node)
                .withPropertyValues("spring.application.name=orders")
                .withClassLoader(new FilteredClassLoader("org.springframework.cloud"))
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .doesNotHaveBean(WebInstances.class)
                        .doesNotHaveBean(WebAnnouncer.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.cloud.discovery.enabled", "barrel.p2p.cloud.enabled", "barrel.p2p.enabled"})
    void allOfItCanBeTurnedOff(String property) {
        web.withPropertyValues(property + "=false")
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .doesNotHaveBean(WebInstances.class)
                        .doesNotHaveBean(P2pDiscoveryClient.class)
                        .doesNotHaveBean(P2pReactiveDiscoveryClient.class)
                        .doesNotHaveBean(WebAnnouncer.class));
    }

    @Test
    void eachClientCanBeTurnedOff() {
        runner.withPropertyValues("spring.cloud.discovery.blocking.enabled=false")
                .run(context -> assertThat(context)
                        .doesNotHaveBean(P2pDiscoveryClient.class)
                        .hasSingleBean(P2pReactiveDiscoveryClient.class));
        runner.withPropertyValues("spring.cloud.discovery.reactive.enabled=false")
                .run(context -> assertThat(context)
                        .hasSingleBean(P2pDiscoveryClient.class)
                        .doesNotHaveBean(P2pReactiveDiscoveryClient.class));
    }

    @Test
    void withoutReactorThereIsTheBlockingClientOnly() {
        runner.withClassLoader(new FilteredClassLoader("reactor", "org.springframework.web.reactive"))
                .run(context -> assertThat(context)
                        .hasSingleBean(P2pDiscoveryClient.class)
                        .doesNotHaveBean("p2pReactiveDiscoveryClient"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.cloud.service-registry.auto-registration.enabled", "barrel.p2p.cloud.register"})
    void announcementAloneCanBeTurnedOff(String property) {
        web.run(context -> assertThat(context).hasSingleBean(WebAnnouncer.class).hasSingleBean(Registration.class));
        web.withPropertyValues(property + "=false")
                .run(context -> assertThat(context)
                        .doesNotHaveBean(WebAnnouncer.class)
                        .doesNotHaveBean(Registration.class)
                        .hasSingleBean(P2pDiscoveryClient.class));
    }

    @Test
    void beansOfAnotherRegistryAreTakenWhereOneIsAskedFor() {
        Registration registration = mock();
        AutoServiceRegistration automatic = mock();
        web.withConfiguration(AutoConfigurations.of(AutoServiceRegistrationAutoConfiguration.class))
                .withBean("other", Registration.class, () -> registration)
                .withBean("otherToo", AutoServiceRegistration.class, () -> automatic)
                .run(context -> {
                    assertThat(context).hasNotFailed().hasSingleBean(WebAnnouncer.class);
                    assertThat(context.getBeanProvider(Registration.class).getObject())
                            .isSameAs(registration);
                    assertThat(context.getBeanProvider(AutoServiceRegistration.class)
                                    .getObject())
                            .isSameAs(automatic);
                });
        web.withConfiguration(AutoConfigurations.of(AutoServiceRegistrationAutoConfiguration.class))
                .run(context -> assertThat(context.getBeanProvider(AutoServiceRegistration.class)
                                .getObject())
                        .isInstanceOf(WebAnnouncer.class));
    }

    @Test
    void applicationWithoutANameOrAWebServerAnnouncesNothing() {
        web.withPropertyValues("spring.application.name=")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(WebAnnouncer.class));
        runner.withPropertyValues("spring.application.name=orders")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(WebAnnouncer.class));
        web.withPropertyValues("spring.application.name=", "barrel.p2p.cloud.service-name=shop")
                .run(context -> assertThat(context.getBean(Registration.class).getServiceId())
                        .isEqualTo("shop"));
    }

    @Test
    void pathsAreThoseOfTheWebServers() {
        web.withPropertyValues(
                        "server.servlet.context-path=/shop",
                        "spring.mvc.servlet.path=/api/",
                        "management.server.base-path=manage",
                        "management.endpoints.web.base-path=/")
                .run(context -> assertThat(context.getBean(WebPaths.class))
                        .isEqualTo(new WebPaths("/shop", "/shop/api", "/manage")));
        web.withPropertyValues("spring.mvc.servlet.path=/api")
                .run(context -> assertThat(context.getBean(WebPaths.class))
                        .isEqualTo(new WebPaths("", "/api/actuator", "/actuator")));
    }

    @Test
    void endpointIsWithdrawnTogetherWithLeaving() {
        web.run(context ->
                assertThat(context.getBean(WebAnnouncer.class).getPhase()).isEqualTo(P2pLeaveLifecycle.PHASE));
    }

    @Test
    void heartbeatsCountTheChangesOfWebEndpoints() {
        List<Object> beats = new ArrayList<>();
        ApplicationListener<HeartbeatEvent> listener = event -> beats.add(event.getValue());
        runner.withInitializer(context -> context.addApplicationListener(listener))
                .run(context -> {
                    mock.publish(new ServiceRegistered("web:orders", MockNode.ACTIVE));
                    mock.publish(new ServiceRegistered("orders", MockNode.ACTIVE));
                    mock.publish(new ServiceUpdated("web:orders", MockNode.ACTIVE));
                    mock.publish(new ServiceUpdated("orders", MockNode.ACTIVE));
                    mock.publish(new ServiceUnregistered("web:orders", MockNode.ACTIVE));
                    mock.publish(new ServiceDown("web:till", MockNode.ACTIVE));
                });

        assertThat(beats).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void loadBalancerKeepsNoInstancesOfThisCluster() {
        announce("orders");
        List<?> foreign = List.of(new DefaultServiceInstance("1", "prices", "10.0.0.3", 80, false));
        runner.withBean(LoadBalancerCacheManager.class, Caches::new).run(context -> {
            Cache cache = Objects.requireNonNull(context.getBeanProvider(LoadBalancerCacheManager.class)
                    .getObject()
                    .getCache("CachingServiceInstanceListSupplierCache"));
            cache.put("prices", foreign);
            cache.put("orders", context.getBean(P2pDiscoveryClient.class).getInstances("orders"));

            assertThat(cache.get("prices")).extracting(Cache.ValueWrapper::get).isEqualTo(foreign);
            assertThat(cache.get("orders")).isNull();
        });
    }

    static final class EarlyCaller {

        final List<String> hosts = new ArrayList<>();

        EarlyCaller(DiscoveryClient discovery) {
            discovery.getServices().forEach(name -> hosts.addAll(hosts(discovery.getInstances(name))));
        }
    }

    /** Stands for those of the load balancer, which need Spring Boot's caches. */
    static final class Caches extends ConcurrentMapCacheManager implements LoadBalancerCacheManager {}
}
