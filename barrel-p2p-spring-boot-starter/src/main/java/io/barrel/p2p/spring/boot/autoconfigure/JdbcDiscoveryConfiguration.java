package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcDiscovery;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Discovery through the table {@code p2p_node}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnSwitch("barrel.p2p.jdbc.discovery.enabled")
final class JdbcDiscoveryConfiguration {

    @Bean
    JdbcDiscovery p2pJdbcDiscovery(
            Database database,
            JdbcProperties properties,
            ObjectProvider<SharedStoreConfig> store,
            ObjectProvider<BarrelP2p> node) {
        return new JdbcDiscovery(
                database,
                new JdbcDiscovery.Settings(
                        store.stream().map(SharedStoreConfig::view).findFirst().orElse(null),
                        properties.moved(),
                        properties.lease().always(),
                        () -> node.getObject().synchronization().status().isSynchronized()));
    }

    /**
     * Has no order, so it adds the backend to those that properties and the application's customizers have set. It
     * reads the switch again, because Spring tests may turn it off after conditions are evaluated.
     */
    @Bean
    BarrelP2pCustomizer p2pJdbcDiscoveryCustomizer(JdbcDiscovery table, JdbcProperties properties) {
        return builder -> {
            List<DiscoveryBackend> backends = new ArrayList<>(builder.build().discovery());
            if (properties.discovery().enabled() && !backends.contains(table)) {
                backends.add(table);
                builder.discovery(backends);
            }
        };
    }
}
