/** Locks that expire (leases), for the starter's ShedLock provider (docs/protocol.md, Locks). Internal. */
@NullMarked
package io.barrel.p2p.lock;

import org.jspecify.annotations.NullMarked;
