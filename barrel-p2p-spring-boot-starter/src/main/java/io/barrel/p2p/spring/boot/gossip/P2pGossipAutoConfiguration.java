package io.barrel.p2p.spring.boot.gossip;

import io.barrel.p2p.spring.boot.internal.support.MergedAutoConfiguration;

/**
 * A former name, for applications that import or exclude it.
 *
 * @deprecated merged into {@code P2pCapabilitiesAutoConfiguration}
 */
@Deprecated
@MergedAutoConfiguration
public final class P2pGossipAutoConfiguration {}
