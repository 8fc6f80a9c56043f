package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Applies the settings of authentication and certificates. This is part of the node's own auto-configuration, because a
 * node without its cookie and trust mode would accept everybody.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AuthProperties.class, TlsProperties.class})
class SecurityConfiguration {

    @Bean
    PropertiesCustomizer p2pAuthProperties(P2pProperties node, AuthProperties properties) {
        return builder -> builder.auth(properties.config(node.cookie(), node.previousCookies()))
                .keyDir(PathProperty.ofNullable("auth.key-dir", properties.keyDir()));
    }

    @Bean
    PropertiesCustomizer p2pTlsProperties(TlsProperties properties, ObjectProvider<SslBundles> bundles) {
        return builder -> builder.tls(properties.config(bundles.getIfAvailable()))
                .certDir(PathProperty.ofNullable("tls.cert-dir", properties.certDir()));
    }

    @Bean
    SmartInitializingSingleton p2pSslBundleCheck(BarrelP2p node, ObjectProvider<BarrelP2pConfig> configs) {
        return () -> configs.ifUnique(config -> {
            if (config.tls().source() instanceof SslBundleSource bundle) {
                node.problems().check(bundle::problems);
            }
        });
    }
}
