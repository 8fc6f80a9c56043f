/** Implements sharding. */
@NullMarked
package io.barrel.p2p.internal.client.shard;

import org.jspecify.annotations.NullMarked;
