/** The configuration and statistics of connections. */
@NullMarked
package io.barrel.p2p.transport;

import org.jspecify.annotations.NullMarked;
