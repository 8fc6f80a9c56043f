package io.barrel.p2p.spring.boot.autoconfigure;

import org.springframework.core.PriorityOrdered;

/**
 * Applies the properties of a capability to the configuration of the node. Beans of this type are called before the
 * customizers of the application, which can override their values.
 */
@FunctionalInterface
interface PropertiesCustomizer extends BarrelP2pCustomizer, PriorityOrdered {

    @Override
    default int getOrder() {
        return 0;
    }
}
