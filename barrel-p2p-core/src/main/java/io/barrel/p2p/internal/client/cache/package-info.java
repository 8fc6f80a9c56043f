/** Implements cache evictions. */
@NullMarked
package io.barrel.p2p.internal.client.cache;

import org.jspecify.annotations.NullMarked;
