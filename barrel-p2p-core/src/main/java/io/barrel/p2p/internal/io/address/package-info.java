/** Selects the address at which other nodes reach this one. */
@NullMarked
package io.barrel.p2p.internal.io.address;

import org.jspecify.annotations.NullMarked;
