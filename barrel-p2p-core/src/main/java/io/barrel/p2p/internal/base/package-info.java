/** The lowest layer: what all others use. */
@NullMarked
package io.barrel.p2p.internal.base;

import org.jspecify.annotations.NullMarked;
