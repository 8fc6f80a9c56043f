/** Implements streams. */
@NullMarked
package io.barrel.p2p.internal.client.stream;

import org.jspecify.annotations.NullMarked;
