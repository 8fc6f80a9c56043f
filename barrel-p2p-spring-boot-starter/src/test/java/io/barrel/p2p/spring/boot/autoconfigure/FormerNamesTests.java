package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.gossip.P2pGossipAutoConfiguration;
import io.barrel.p2p.spring.boot.leader.P2pLeaderAutoConfiguration;
import io.barrel.p2p.spring.boot.leader.P2pLeaderOnlyAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;
import org.springframework.util.ClassUtils;

/** Each name of a released auto-configuration can be excluded, imported and ordered against. No bean is created. */
@SuppressWarnings("deprecation")
@Tag("long")
@Tag("extended")
class FormerNamesTests {

    private static final String STARTER = "io.barrel.p2p.spring.boot.";
    private static final String GOSSIP = "gossip.P2pGossipAutoConfiguration";

    /** The auto-configurations that were merged, with the beans that each defined. */
    private static final Map<String, String> BEANS = Map.ofEntries(
            Map.entry("backup.P2pBackupAutoConfiguration", "p2pBackups p2pUploads p2pBackupContributor"),
            Map.entry(
                    "cache.P2pCacheAutoConfiguration",
                    "p2pCacheSettings p2pCaches p2pEvictions p2pLocalCacheManagers p2pCacheContributor p2pTransactionStartListener p2pTransactionAwareProxyBypass p2pWrappingPostProcessor p2pWrappedCacheMeters"),
            Map.entry("discovery.P2pDiscoveryAutoConfiguration", "p2pDiscoveryProperties"),
            Map.entry("event.P2pEventAutoConfiguration", "p2pEventHistory"),
            Map.entry("gossip.P2pGossipAutoConfiguration", "p2pGossipProperties p2pGossipContributor"),
            Map.entry(
                    "leader.P2pLeaderAutoConfiguration",
                    "p2pClaimProperties p2pLeaseProperties p2pLeaderElection p2pSharding p2pLeaderContributor p2pShardContributor"),
            Map.entry(
                    "map.P2pMapAutoConfiguration",
                    "p2pReplicatedMaps p2pMaps p2pMapOptions p2pShownValues p2pLiveProperties p2pCopyOnWriteBinding p2pDeclaredMaps p2pMapContributor"),
            Map.entry("membership.P2pMembershipAutoConfiguration", "p2pMembershipProperties p2pMembershipContributor"),
            Map.entry("messaging.P2pMessagingAutoConfiguration", "p2pMessagingProperties p2pMemoryProperties"),
            Map.entry("relay.P2pRelayAutoConfiguration", "p2pRelayProperties"),
            Map.entry(
                    "replica.P2pReplicaAutoConfiguration",
                    "p2pReplicaProperties p2pSynchronization p2pReadinessGate p2pSyncContributor"),
            Map.entry("revocation.P2pRevocationAutoConfiguration", "p2pRevocationContributor p2pRevocationAudit"),
            Map.entry("roster.P2pRosterAutoConfiguration", "p2pRosterProperties p2pRosterContributor"),
            Map.entry(
                    "schedule.P2pReminderAutoConfiguration",
                    "p2pReminders p2pTypedReminders p2pReminderListenerRegistrar p2pReminderContributor"),
            Map.entry(
                    "schedule.P2pScheduleAutoConfiguration",
                    "p2pScheduleProperties p2pSchedules p2pScheduledRegistrar p2pScheduleContributor"),
            Map.entry("scope.P2pScopeAutoConfiguration", "p2pScopeProperties p2pScopeContributor"),
            Map.entry(
                    "security.P2pSecurityAutoConfiguration",
                    "p2pRotationContributor p2pTrustContributor p2pAuthenticationAudit"),
            Map.entry("service.P2pServiceSectionAutoConfiguration", "p2pServiceContributor"),
            Map.entry(
                    "stream.P2pStreamAutoConfiguration",
                    "p2pStreamProperties p2pStreams p2pFileTransfer p2pStreamContributor"),
            Map.entry(
                    "transport.P2pTransportAutoConfiguration",
                    "p2pLinkProperties p2pDatagramRelay p2pConnectionContributor p2pPaths p2pPathContributor"));

    static final List<String> MERGED = BEANS.keySet().stream().sorted().toList();

    static final List<String> KEPT = List.of(
            "autoconfigure.P2pAutoConfiguration",
            "autoconfigure.P2pDiscoveryClientAutoConfiguration",
            "autoconfigure.P2pEndpointAutoConfiguration",
            "autoconfigure.P2pHealthContributorAutoConfiguration",
            "autoconfigure.P2pInfoContributorAutoConfiguration",
            "autoconfigure.P2pListenerAutoConfiguration",
            "autoconfigure.P2pLoadBalancerAutoConfiguration",
            "autoconfigure.P2pMetricsAutoConfiguration",
            "autoconfigure.P2pObservationAutoConfiguration",
            "autoconfigure.P2pServiceAutoConfiguration",
            "autoconfigure.P2pServiceWithoutJsonAutoConfiguration",
            "autoconfigure.P2pTemplateAutoConfiguration",
            "autoconfigure.P2pWebAnnouncementAutoConfiguration",
            "cache.P2pCacheManagerAutoConfiguration",
            "health.P2pAvailabilityAutoConfiguration",
            "jdbc.P2pJdbcFenceAutoConfiguration",
            "leader.P2pLeaderOnlyAutoConfiguration",
            "shedlock.P2pShedLockAutoConfiguration");

    private static Set<String> all;

    @BeforeAll
    static void defineAll() {
        all = Set.copyOf(definitions("", Application.class));
    }

    @ParameterizedTest
    @FieldSource("KEPT")
    void nameThatWasNotMergedIsStillAnAutoConfiguration(String name) {
        assertThat(ImportCandidates.load(AutoConfiguration.class, null)).contains(STARTER + name);
    }

    @ParameterizedTest
    @FieldSource("MERGED")
    void excludingByPropertyOmitsItsBeansAndNoOthers(String name) {
        assertThat(omitted(definitions(STARTER + name, Application.class))).isEqualTo(beansOf(name));
    }

    @ParameterizedTest
    @ValueSource(classes = {ExcludesClass.class, ExcludesName.class, ExcludesImport.class})
    void excludingByAnnotationOmitsItsBeansAndNoOthers(Class<?> application) {
        assertThat(omitted(definitions("", application))).isEqualTo(beansOf(GOSSIP));
    }

    @Test
    void excludingTheNewNameOmitsAllMergedBeans() {
        Set<String> merged =
                MERGED.stream().flatMap(name -> beansOf(name).stream()).collect(Collectors.toSet());

        assertThat(omitted(definitions(P2pCapabilitiesAutoConfiguration.class.getName(), Application.class)))
                .isEqualTo(merged);
    }

    @ParameterizedTest
    @FieldSource("MERGED")
    void importingDefinesItsBeansAndNoOthers(String name) {
        List<Class<?>> node = List.of(
                Caches.class,
                JacksonAutoConfiguration.class,
                P2pAutoConfiguration.class,
                P2pEndpointAutoConfiguration.class,
                P2pListenerAutoConfiguration.class);
        List<String> imported = definitions(
                "", Stream.concat(node.stream(), Stream.of(type(name))).toArray(Class<?>[]::new));
        imported.removeAll(definitions("", node.toArray(Class<?>[]::new)));

        assertThat(imported)
                .filteredOn(bean -> bean.startsWith("p2p"))
                .containsExactlyInAnyOrderElementsOf(beansOf(name));
    }

    @Test
    void importedNameComesAfterTheEndpointAndBeforeWhatNeedsIt() {
        assertThat(definitions("", Imports.class))
                .contains("p2pLeaderContributor", "p2pLeaderOnlyRegistrar")
                .doesNotContain("p2pReadinessGate");
    }

    /** Spring Boot applies the same replacements here as to the names in {@code before} and {@code after}. */
    @ParameterizedTest
    @FieldSource("MERGED")
    void nameStandsForTheMergedOneInAutoConfigurations(String name) {
        assertThat(Configurations.getClasses(AutoConfigurations.of(type(name))))
                .containsExactly(P2pCapabilitiesAutoConfiguration.class);
    }

    @Test
    void orderAgainstAFormerNameIsKept() {
        assertThat(definitions("", Ordered.class)).containsSubsequence("early", "p2pGossipProperties", "late");
    }

    @Test
    void orderAfterAFormerNameIsKeptWhileAnotherIsExcluded() {
        assertThat(definitions(STARTER + "relay.P2pRelayAutoConfiguration", Ordered.class))
                .containsSubsequence("p2pGossipProperties", "late");
    }

    private static Class<?> type(String name) {
        return ClassUtils.resolveClassName(STARTER + name, null);
    }

    private static Set<String> beansOf(String name) {
        return Set.of(Objects.requireNonNull(BEANS.get(name)).split(" "));
    }

    /** The starter's beans that are defined by default but not here, except those that only depend on a merged bean. */
    private static Set<String> omitted(List<String> defined) {
        return all.stream()
                .filter(bean -> bean.startsWith("p2p") && !bean.startsWith("p2pLeaderOnly"))
                .filter(bean ->
                        !Set.of("p2pLeaderWork", "p2pCaffeineSettings").contains(bean) && !defined.contains(bean))
                .collect(Collectors.toSet());
    }

    /** The names of the beans that factory methods define, in their order. */
    private static List<String> definitions(String excluded, Class<?>... configurations) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(
                        "spring.autoconfigure.exclude=" + excluded,
                        "spring.jmx.enabled=true",
                        "management.endpoints.jmx.exposure.include=*")
                .applyTo(context);
        context.register(configurations);
        ConfigurationClassPostProcessor processor = new ConfigurationClassPostProcessor();
        processor.setEnvironment(context.getEnvironment());
        processor.postProcessBeanDefinitionRegistry(context.getDefaultListableBeanFactory());
        return Stream.of(context.getBeanDefinitionNames())
                .filter(bean -> context.getBeanDefinition(bean).getFactoryMethodName() != null)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    static class Caches {

        @Bean
        CacheManager cacheManager() {
            return new NoOpCacheManager();
        }
    }

    @EnableAutoConfiguration
    static class Application extends Caches {}

    @EnableAutoConfiguration(exclude = P2pGossipAutoConfiguration.class)
    static class ExcludesClass extends Caches {}

    @EnableAutoConfiguration(excludeName = STARTER + GOSSIP)
    static class ExcludesName extends Caches {}

    @ImportAutoConfiguration(exclude = P2pGossipAutoConfiguration.class)
    static class ExcludesImport extends Application {}

    @ImportAutoConfiguration({
        P2pLeaderOnlyAutoConfiguration.class,
        P2pLeaderAutoConfiguration.class,
        P2pEndpointAutoConfiguration.class,
        P2pAutoConfiguration.class
    })
    static class Imports {}

    @ImportAutoConfiguration({Late.class, Early.class})
    static class Ordered extends Application {}

    @AutoConfiguration(before = P2pGossipAutoConfiguration.class)
    @AutoConfigureOrder(1)
    static class Early {

        @Bean
        String early() {
            return "early";
        }
    }

    @AutoConfiguration(afterName = STARTER + GOSSIP)
    @AutoConfigureOrder(-1)
    static class Late {

        @Bean
        String late() {
            return "late";
        }
    }
}
