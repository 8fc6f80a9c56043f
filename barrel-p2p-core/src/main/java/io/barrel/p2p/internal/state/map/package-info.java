/** Replicated maps. */
@NullMarked
package io.barrel.p2p.internal.state.map;

import org.jspecify.annotations.NullMarked;
