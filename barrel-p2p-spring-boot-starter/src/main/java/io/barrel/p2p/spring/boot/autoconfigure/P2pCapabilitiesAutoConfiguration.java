package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.MergedAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/** Auto-configuration of a node's capabilities: their properties, their beans, and their sections of the endpoint. */
@AutoConfiguration(
        after = {P2pEndpointAutoConfiguration.class, P2pListenerAutoConfiguration.class},
        beforeName = "org.springframework.boot.cache.autoconfigure.CachesEndpointAutoConfiguration")
@Import(MergedAutoConfiguration.Selector.class)
public final class P2pCapabilitiesAutoConfiguration {}
