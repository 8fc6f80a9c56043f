/** Implements broadcasts: publishing, and the delivery to subscribers. */
@NullMarked
package io.barrel.p2p.internal.client.gossip;

import org.jspecify.annotations.NullMarked;
