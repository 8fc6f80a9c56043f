package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.lifecycle.Drainable;
import io.barrel.p2p.spring.boot.internal.local.LibraryType;
import io.barrel.p2p.spring.boot.internal.stomp.ClusterUserRegistry;
import io.barrel.p2p.spring.boot.internal.stomp.LocalUserResolution;
import io.barrel.p2p.spring.boot.internal.stomp.Logins;
import io.barrel.p2p.spring.boot.internal.stomp.LogoutFilter;
import io.barrel.p2p.spring.boot.internal.stomp.OpenSockets;
import io.barrel.p2p.spring.boot.internal.stomp.StompBridge;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.stomp.StompSessions;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.MultiServerUserRegistry;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.web.socket.messaging.SubProtocolWebSocketHandler;

/** Auto-configuration of the bridge between the simple STOMP brokers of an application's instances. */
@AutoConfiguration(after = P2pAutoConfiguration.class)
@ConditionalOnBean({BarrelP2p.class, P2pProperties.class})
@EnableConfigurationProperties(StompProperties.class)
public final class P2pStompAutoConfiguration {

    private static final String ENABLED = P2pProperties.PREFIX + ".stomp.enabled";

    @Bean
    @ConditionalOnSwitch(value = ENABLED, byDefault = false)
    @ConditionalOnMissingBean(name = "p2pStompBridge")
    SmartInitializingSingleton p2pStompWarning(BeanFactory beans) {
        return () -> reportIgnored(beans, "has no @EnableWebSocketMessageBroker");
    }

    private static void reportIgnored(BeanFactory beans, String cause) {
        IgnoredConfiguration.report(
                beans,
                ENABLED,
                ENABLED + " has no effect, because the application context " + cause + ".",
                "Remove the property, or use only the simple STOMP broker.");
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSwitch(value = ENABLED, byDefault = false)
    @ConditionalOnClass({SimpUserRegistry.class, SubProtocolWebSocketHandler.class})
    @ConditionalOnBean(name = "subProtocolWebSocketHandler")
    static class Bridge {

        /** A broker relay that shares the users requires its own registry. */
        @Bean
        @Primary
        SimpUserRegistry p2pUserRegistry(@Qualifier("userRegistry") SimpUserRegistry local) {
            return local instanceof MultiServerUserRegistry ? local : new ClusterUserRegistry(local);
        }

        @Bean
        static BeanPostProcessor p2pLocalUserResolution() {
            return new LocalUserResolution();
        }

        /** Which broker is enabled is known only once its bean exists. */
        @Bean
        @Nullable
        StompBridge p2pStompBridge(ApplicationContext beans, StompProperties properties) {
            if (!(beans.getBean("stompBrokerRelayMessageHandler") instanceof AbstractBrokerMessageHandler)
                    && beans.getBean("simpleBrokerMessageHandler") instanceof SimpleBrokerMessageHandler broker
                    && beans.getBean("p2pUserRegistry") instanceof ClusterUserRegistry users) {
                return new StompBridge(beans, broker, users, properties.prefixes(), P2pEngineLifecycle.PHASE + 1);
            }
            reportIgnored(beans, "uses another broker, such as a relay");
            return null;
        }

        @Bean
        static OpenSockets p2pOpenSockets() {
            return new OpenSockets();
        }

        @Bean
        @Nullable
        StompSessions p2pStompSessions(Optional<StompBridge> bridge) {
            return bridge.map(StompBridge::sessions).orElse(null);
        }

        @Bean
        @Lazy(false)
        Drainable p2pStompDrainer(Optional<StompBridge> bridge) {
            return () -> {
                bridge.ifPresent(StompBridge::beforeLeave);
                return CompletableFuture.completedFuture(null);
            };
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnSwitch(value = ENABLED, byDefault = false)
        @ConditionalOnClass(name = "org.springframework.session.web.http.SessionRepositoryFilter")
        @ConditionalOnBean(name = "stompWebSocketHandlerMapping")
        @ImportRuntimeHints(LogoutFilter.Hints.class)
        static class Logout {

            @Bean
            LogoutFilter p2pLogoutFilter(ObjectProvider<StompBridge> bridge) {
                return new LogoutFilter(bridge, LogoutFilter.LATE);
            }

            @Bean
            LogoutFilter p2pEarlyLogoutFilter(ObjectProvider<StompBridge> bridge) {
                return new LogoutFilter(bridge, LogoutFilter.EARLY);
            }

            @Bean
            SmartInitializingSingleton p2pLogins(BeanFactory beans) {
                return () -> LibraryType.SOCKET_MAPPING
                        .get(beans.getBean("stompWebSocketHandlerMapping"), "getUrlMap")
                        .forEach(endpoints -> Logins.intercept((Map<?, ?>) endpoints));
            }
        }
    }
}
