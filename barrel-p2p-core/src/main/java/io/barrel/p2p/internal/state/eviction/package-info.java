/** Cache evictions. */
@NullMarked
package io.barrel.p2p.internal.state.eviction;

import org.jspecify.annotations.NullMarked;
