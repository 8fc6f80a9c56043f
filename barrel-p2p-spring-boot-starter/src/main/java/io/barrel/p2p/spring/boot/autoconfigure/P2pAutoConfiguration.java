package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.ProblemConfig;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.concurrent.ContextClassLoaders;
import io.barrel.p2p.internal.io.disk.NettyDirectory;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.runtime.storage.ContainerDirectory;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.security.AdmissionPolicy;
import io.barrel.p2p.security.KeyRotation;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.actuate.HealthProperties;
import io.barrel.p2p.spring.boot.internal.lifecycle.Drainable;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.ReadinessGate;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.internal.support.TrainingRun;
import io.barrel.p2p.spring.boot.leader.ClaimProperties;
import java.nio.file.Path;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration of a node: its configuration from {@code barrel.p2p.*}, the node and its parts as beans, its start
 * and stop, and its events as application events. {@code barrel.p2p.enabled=false} turns all of it off.
 */
@AutoConfiguration
@EnableConfigurationProperties({P2pProperties.class, ProblemProperties.class})
@ConditionalOnSwitch("barrel.p2p.enabled")
@Import(SecurityConfiguration.class)
public final class P2pAutoConfiguration {

    /** Static and infrastructure, because properties may be bound before all post-processors are registered. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor p2pWrittenValues(Environment environment) {
        return parent -> new PropertyBindHandler(parent, environment);
    }

    /** Runs before any other bean is created: a web server or a client may be the first to use Netty. */
    @Bean
    static BeanFactoryPostProcessor p2pNativeDirectory() {
        return beanFactory -> NettyDirectory.choose(PathProperty.of(
                "data-dir",
                dataDir(beanFactory.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class))
                        .orElse(P2pProperties.DEFAULT_DATA_DIR)));
    }

    /** A post-processor, because lazy initialization would skip any other bean. */
    @Bean
    static BeanFactoryPostProcessor p2pTrainingRun() {
        return beanFactory -> {
            if (TrainingRun.isActive()) {
                TrainingRun.loadClasses();
            }
        };
    }

    @Bean
    @ConditionalOnMissingBean
    P2pConnectionDetails p2pConnectionDetails(P2pProperties properties) {
        return properties::contactNodes;
    }

    @Bean
    @ConditionalOnMissingBean
    BarrelP2pConfig barrelP2pConfig(
            P2pProperties properties,
            P2pConnectionDetails connectionDetails,
            ObjectProvider<AdmissionPolicy> policies,
            ProblemProperties problems,
            ObjectProvider<HealthProperties> health,
            ObjectProvider<BarrelP2pCustomizer> customizers,
            Environment environment) {
        BarrelP2pConfig.Builder builder = NodeConfigMapper.of(properties)
                .with(ProblemConfig.acknowledging(problems.acknowledged()))
                .with(BootstrapSettings.of(properties, environment))
                .metadata(NodeMetadata.of(environment, properties));
        NodeConfigMapper.addContacts(builder, connectionDetails.contactNodes(), properties.listenPort());
        String application = environment.getProperty("spring.application.name");
        if (StringUtils.hasText(application)) {
            builder.namePrefix(application);
        }
        if (Threading.VIRTUAL.isActive(environment)) {
            builder.threads(new VirtualThreadTaskExecutor().getVirtualThreadFactory());
        }
        health.ifAvailable(found -> BootstrapSettings.apply(found, builder));
        builder.admission(policies.orderedStream().toList());
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        BarrelP2pConfig config = builder.build();
        return losesDataByDefault(config, environment)
                ? builder.with(new ContainerDirectory(config.dataDir())).build()
                : config;
    }

    private static boolean losesDataByDefault(BarrelP2pConfig config, Environment environment) {
        return !dataDir(environment).isBound()
                && config.dataDir().equals(Path.of(P2pProperties.DEFAULT_DATA_DIR))
                && PartConfigs.find(config.parts(), SharedStoreConfig.class).isEmpty()
                && ContainerDirectory.isOnContainerFileSystem(config.dataDir())
                && !isStartedByTest();
    }

    /** The TestContext framework sets a directory, but a test may also start an application itself. */
    private static boolean isStartedByTest() {
        return StackWalker.getInstance()
                .walk(stack -> stack.map(StackWalker.StackFrame::getClassName)
                        .anyMatch(name -> name.startsWith("org.junit.") || name.startsWith("org.testng.")));
    }

    private static BindResult<String> dataDir(Environment environment) {
        return PropertyBindHandler.binder(environment).bind(P2pProperties.PREFIX + ".data-dir", String.class);
    }

    @Bean
    @ConditionalOnMissingBean
    BarrelP2p barrelP2p(BarrelP2pConfig config, ApplicationContext context) {
        return ContextClassLoaders.call(context.getClassLoader(), () -> BarrelP2p.create(config));
    }

    @Bean
    @ConditionalOnMissingBean(name = "p2pUnknownProperties")
    static UnknownProperties p2pUnknownProperties() {
        return new UnknownProperties();
    }

    @Bean
    static AutoProxyExclusion p2pAutoProxyExclusion() {
        return new AutoProxyExclusion();
    }

    // The capabilities stop with the node: Spring must not call a close() method that they may have.

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Membership p2pMembership(BarrelP2p node) {
        return node.membership();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Gossip p2pGossip(BarrelP2p node) {
        return node.gossip();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Messaging p2pMessaging(BarrelP2p node) {
        return node.messaging();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    ServiceRegistry p2pServiceRegistry(BarrelP2p node) {
        return node.services();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Roster p2pRoster(BarrelP2p node) {
        return node.roster();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    TrustStore p2pTrustStore(BarrelP2p node) {
        return node.trustStore();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    Revocations p2pRevocations(BarrelP2p node) {
        return node.revocations();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    KeyRotation p2pKeyRotation(BarrelP2p node) {
        return node.keyRotation();
    }

    @Bean
    @ConditionalOnMissingBean(name = "p2pEngineLifecycle")
    P2pEngineLifecycle p2pEngineLifecycle(
            BarrelP2p node,
            ApplicationContext context,
            ObjectProvider<P2pLeaveLifecycle> leave,
            ObjectProvider<ReadinessGate> gate) {
        return new P2pEngineLifecycle(
                node, context.getClassLoader(), shutdownPhase(context.getEnvironment()), leave, gate);
    }

    @Bean
    @ConditionalOnMissingBean(name = "p2pLeaveLifecycle")
    P2pLeaveLifecycle p2pLeaveLifecycle(
            BarrelP2p node,
            ObjectProvider<Drainable> work,
            ObjectProvider<ClaimProperties> properties,
            Environment environment) {
        Duration stopTimeout =
                properties.getIfAvailable(() -> ClaimProperties.DEFAULT).stopTimeout();
        return new P2pLeaveLifecycle(
                node, work::stream, P2pLeaveLifecycle.within(shutdownPhase(environment), stopTimeout));
    }

    private static Duration shutdownPhase(Environment environment) {
        return Binder.get(environment)
                .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                .orElse(Duration.ofSeconds(30));
    }

    /** Only for this context: each context that SpringApplication starts has its own readiness. */
    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    Readiness p2pReadiness(ApplicationContext context) {
        return new Readiness(context);
    }

    /** Not lazy, so that it notices when the application becomes ready. The properties exist only with health. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    NodeReadiness p2pNodeReadiness(BarrelP2p node, Readiness application, ObjectProvider<HealthProperties> properties) {
        HealthProperties health =
                properties.getIfAvailable(() -> new HealthProperties(0, HealthProperties.Isolated.UP));
        BootstrapSettings.ignored(health).ifPresent(node.problems()::raise);
        return new NodeReadiness(
                node, application, health.minimumPeers(), health.isolated() == HealthProperties.Isolated.UP);
    }

    /** Static, because Spring needs it before it creates any other bean. */
    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static NodeEventListenerFactory p2pEventListenerFactory() {
        return new NodeEventListenerFactory();
    }

    @Bean
    @ConditionalOnMissingBean(name = "p2pEventPublication", search = SearchStrategy.CURRENT)
    P2pEventPublication p2pEventPublication(
            BarrelP2p node, ApplicationContext context, NodeEventListenerFactory methods) {
        return new P2pEventPublication(node, context, methods);
    }
}
