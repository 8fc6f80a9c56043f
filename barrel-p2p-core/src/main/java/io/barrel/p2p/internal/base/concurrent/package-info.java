/** Threads that can be joined, so that none outlives its node, and how they wait. */
@NullMarked
package io.barrel.p2p.internal.base.concurrent;

import org.jspecify.annotations.NullMarked;
