/** Broadcasts to all nodes. */
@NullMarked
package io.barrel.p2p.gossip;

import org.jspecify.annotations.NullMarked;
