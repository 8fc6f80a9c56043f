/** Fencing tokens, and the configuration of the claims behind elections, shards and jobs. */
@NullMarked
package io.barrel.p2p.claim;

import org.jspecify.annotations.NullMarked;
