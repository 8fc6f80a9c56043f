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
 * @param sendTimeout How long a message without a reply may take to arrive.
 * @param queueBytes Total size of the messages to one address of one node that may wait on this node; further ones fail, but requests wait.
 * @param queueLength Number of messages to one address of one node that may wait on this node, or for their replies; further ones fail.
 * @param handlerThreads Number of handlers that may run, and block, at the same time.
 * @param requestTimeout How long a request of P2pTemplate waits for its reply, unless the call has its own timeout.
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
