package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.transport.PathConfig;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Parameters of the paths to other nodes.
 *
 * @param autoMigrate Whether links that this node has opened go on from another address when those of its host change.
 *     Otherwise a link is lost with the address that it began with, and opened again.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".path")
public record PathProperties(@DefaultValue("true") boolean autoMigrate) {

    PathConfig config() {
        return PathConfig.builder().autoMigrate(autoMigrate).build();
    }
}
