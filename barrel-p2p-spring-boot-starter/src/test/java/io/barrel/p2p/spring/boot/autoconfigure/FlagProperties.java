package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.flag.FlagConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Flags, which the whole cluster knows.
 *
 * @param maxRaised Most flags that this node has raised at a time.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".flag")
public record FlagProperties(@DefaultValue("100") int maxRaised) {

    FlagConfig config() {
        return FlagConfig.builder().maxRaised(maxRaised).build();
    }
}
