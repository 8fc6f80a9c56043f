/** Implements leader elections. */
@NullMarked
package io.barrel.p2p.internal.client.leader;

import org.jspecify.annotations.NullMarked;
