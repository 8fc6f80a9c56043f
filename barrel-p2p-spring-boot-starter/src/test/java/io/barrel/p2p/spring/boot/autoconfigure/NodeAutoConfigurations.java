package io.barrel.p2p.spring.boot.autoconfigure;

import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfigurations;

/** What a test needs of the starter to have a node as it is configured. */
public final class NodeAutoConfigurations {

    private NodeAutoConfigurations() {}

    /** That of the node and those of its capabilities. */
    public static AutoConfigurations all() {
        return AutoConfigurations.of(P2pAutoConfiguration.class, P2pCapabilitiesAutoConfiguration.class);
    }

    /** The records that take properties. */
    public static List<Class<?>> properties() {
        return KnownProperties.types();
    }
}
