/** The configuration of replication. */
@NullMarked
package io.barrel.p2p.replica;

import org.jspecify.annotations.NullMarked;
