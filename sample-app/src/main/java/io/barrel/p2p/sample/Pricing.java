package io.barrel.p2p.sample;

import io.barrel.p2p.spring.boot.service.P2pIdempotent;
import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** A service that every node offers. */
interface Pricing {

    /** The current price. */
    @P2pIdempotent
    CompletionStage<Price> price();

    /**
     * A price.
     *
     * @param node the node that answered
     * @param cents the price in cents
     * @param at when the node answered
     */
    record Price(String node, int cents, Instant at) {}
}
