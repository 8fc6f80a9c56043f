/** Locks by key, across the nodes of a scope. */
@NullMarked
package io.barrel.p2p.lock;

import org.jspecify.annotations.NullMarked;
