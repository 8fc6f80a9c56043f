/** Which node holds which claim. Elections, shards and jobs are built on it. */
@NullMarked
package io.barrel.p2p.internal.state.claim;

import org.jspecify.annotations.NullMarked;
