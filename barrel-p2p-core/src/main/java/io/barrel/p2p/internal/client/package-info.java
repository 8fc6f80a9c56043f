/** Implementations of the API, which any thread may call, and the life cycle that they share. */
@NullMarked
package io.barrel.p2p.internal.client;

import org.jspecify.annotations.NullMarked;
