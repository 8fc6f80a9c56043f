package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Parameters of messages.
 *
 * @param sendTimeout Delivery timeout of one-way messages.
 * @param queueBytes Maximum queued bytes per target node and address; further messages fail, requests wait.
 * @param queueLength Maximum messages in flight per target node and address; further ones fail.
 * @param handlerThreads Maximum concurrent message handlers.
 * @param requestTimeout Default timeout of P2pTemplate requests.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".messaging")
public record MessagingProperties(
        @DefaultValue("10s") Duration sendTimeout,
        @DefaultValue("16MB") DataSize queueBytes,
        @DefaultValue("16384") int queueLength,
        @DefaultValue("64") int handlerThreads,
        @DefaultValue("10s") Duration requestTimeout) {

    MessagingConfig config() {
        return new MessagingConfig(sendTimeout, queueBytes.toBytes(), queueLength, handlerThreads);
    }
}
