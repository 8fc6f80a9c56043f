package io.barrel.p2p.spring.boot.internal.endpoint;

/**
 * Adds what a capability shows and does at the {@code p2p} endpoint, over HTTP and JMX. All beans of this type are
 * called in their order, and the summary has their lines in the same order.
 */
@FunctionalInterface
public interface EndpointContributor {

    /** Adds sections, operations and lines of the summary. Called once, before the endpoint serves requests. */
    void contribute(EndpointOperations endpoint);
}
