package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Auto-configuration of a {@link P2pTemplate}, for an application that can read and write payloads. */
@AutoConfiguration(after = P2pListenerAutoConfiguration.class)
@ConditionalOnBean({
    Gossip.class,
    Messaging.class,
    Roster.class,
    PayloadConverter.class,
    PayloadWriter.class,
    P2pProperties.class
})
@EnableConfigurationProperties(MessagingProperties.class)
public final class P2pTemplateAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    P2pTemplate p2pTemplate(
            Gossip gossip,
            Messaging messaging,
            Roster roster,
            PayloadWriter writer,
            PayloadConverter converter,
            MessagingProperties properties) {
        return new P2pTemplate(gossip, messaging, roster, writer, converter, properties.requestTimeout());
    }
}
