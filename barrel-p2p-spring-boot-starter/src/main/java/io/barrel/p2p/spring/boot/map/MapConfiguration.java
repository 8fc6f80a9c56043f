package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.text.Redaction;
import io.barrel.p2p.internal.client.map.MapsClient;
import io.barrel.p2p.map.MapStatus;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.lifecycle.ReplicatedStateUser;
import io.barrel.p2p.spring.boot.internal.support.NamedOptions;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.map.MapProperties.Declared;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;

/** Replicated maps, and their section of the endpoint. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MapProperties.class)
public final class MapConfiguration {

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    ReplicatedMaps p2pReplicatedMaps(BarrelP2p node) {
        return node.maps();
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    @ConditionalOnBean({PayloadConverter.class, PayloadWriter.class})
    P2pMaps p2pMaps(
            ReplicatedMaps maps, PayloadWriter writer, PayloadConverter converter, NamedOptions<Declared> options) {
        return new P2pMaps(maps, writer, converter, options);
    }

    @Bean
    @Lazy(false)
    NamedOptions<Declared> p2pMapOptions(ConfigurableEnvironment environment, ReplicatedMaps maps) {
        NamedOptions<Declared> options = new NamedOptions<>(
                environment,
                P2pProperties.PREFIX + ".map.maps",
                Declared.class,
                "map",
                () -> maps.maps().stream().map(MapStatus::name).toList());
        options.check(Declared::options);
        if (maps instanceof MapsClient client) {
            client.knownOptions().configure(map -> options.get(map).options());
        }
        return options;
    }

    /** Lets values into the log for as long as an application with {@code show-values} runs. */
    @Bean
    @Lazy(false)
    DisposableBean p2pShownValues(MapProperties properties) {
        if (!properties.showValues()) {
            return () -> {};
        }
        Redaction.showValues();
        return Redaction::hideValues;
    }

    @Bean
    @Lazy(false)
    LiveProperties p2pLiveProperties(
            ConfigurableApplicationContext context,
            ReplicatedMaps maps,
            MapProperties properties,
            BarrelP2p node,
            ExpressionGuard guard) {
        LiveProperties live =
                new LiveProperties(context, maps, properties.properties(), LiveProperties.CLOUD, node.problems());
        guard.watch(live.source(), node.problems());
        return live;
    }

    @Bean
    static ExpressionGuard p2pExpressionGuard() {
        return new ExpressionGuard();
    }

    /** Static and infrastructure, because properties may be bound before all post-processors are registered. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static CopyOnWriteBinding p2pCopyOnWriteBinding() {
        return new CopyOnWriteBinding();
    }

    @Bean
    @Lazy(false)
    ReplicatedStateUser p2pDeclaredMaps(NamedOptions<Declared> options) {
        return () -> !options.isEmpty();
    }

    @Bean
    @Order(68)
    @ConditionalOnBean({P2pEndpoint.class, P2pMaps.class})
    MapContributor p2pMapContributor(
            BarrelP2p node,
            ReplicatedMaps maps,
            ObjectProvider<P2pMaps> typed,
            MapProperties properties,
            OperationAudit audit) {
        return new MapContributor(node, maps, typed::getObject, properties, audit);
    }
}
