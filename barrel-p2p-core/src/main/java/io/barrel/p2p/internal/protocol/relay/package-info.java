/** Routes through other nodes to a node that cannot be dialled. */
@NullMarked
package io.barrel.p2p.internal.protocol.relay;

import org.jspecify.annotations.NullMarked;
