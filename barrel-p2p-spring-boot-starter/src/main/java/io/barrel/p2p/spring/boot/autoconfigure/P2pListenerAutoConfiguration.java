package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.spring.boot.internal.messaging.P2pHandlerRegistrar;
import io.barrel.p2p.spring.boot.internal.messaging.P2pListenerRegistrar;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import tools.jackson.databind.json.JsonMapper;

/** Auto-configuration of {@link P2pListener} and {@link P2pHandler} methods. */
@AutoConfiguration(
        after = P2pAutoConfiguration.class,
        afterName = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration")
@ConditionalOnBean({Gossip.class, Messaging.class, P2pProperties.class})
public final class P2pListenerAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static P2pListenerRegistrar p2pListenerRegistrar(
            ConfigurableListableBeanFactory beans,
            ObjectProvider<Gossip> gossip,
            ObjectProvider<BarrelP2p> node,
            ObjectProvider<PayloadConverter> converter) {
        return new P2pListenerRegistrar(
                beans,
                gossip::getObject,
                () -> Optional.ofNullable(node.getIfUnique()).map(BarrelP2p::failures),
                converter::getIfAvailable,
                P2pEngineLifecycle.PHASE - 1);
    }

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    static P2pHandlerRegistrar p2pHandlerRegistrar(
            ConfigurableListableBeanFactory beans,
            ObjectProvider<Messaging> messaging,
            ObjectProvider<PayloadConverter> converter,
            ObjectProvider<PayloadWriter> writer) {
        return new P2pHandlerRegistrar(
                beans,
                messaging::getObject,
                converter::getIfAvailable,
                writer::getIfAvailable,
                P2pEngineLifecycle.PHASE - 1);
    }

    @Bean
    static LazyBeanNotice p2pLazyBeanNotice(ConfigurableListableBeanFactory beans) {
        return new LazyBeanNotice(beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JsonMapper.class)
    static class Json {

        /**
         * Not defined if the application has its own converter or writer, because requests and replies should have the
         * same format. Lazy, so that the mapper is resolved only where JSON is needed.
         */
        @Bean
        @Lazy
        @ConditionalOnMissingBean({PayloadConverter.class, PayloadWriter.class})
        @ConditionalOnBean(JsonMapper.class)
        JacksonPayloadConverter p2pPayloadConverter(JsonMapper mapper, BeanFactory beans) {
            return new JacksonPayloadConverter(mapper, beans);
        }
    }
}
