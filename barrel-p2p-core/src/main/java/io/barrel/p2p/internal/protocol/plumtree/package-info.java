/** Plumtree: broadcast over a self-repairing spanning tree. */
@NullMarked
package io.barrel.p2p.internal.protocol.plumtree;

import org.jspecify.annotations.NullMarked;
