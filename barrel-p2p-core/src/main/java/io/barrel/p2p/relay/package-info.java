/** The configuration of relays. */
@NullMarked
package io.barrel.p2p.relay;

import org.jspecify.annotations.NullMarked;
