/** Implements replicated maps. */
@NullMarked
package io.barrel.p2p.internal.client.map;

import org.jspecify.annotations.NullMarked;
