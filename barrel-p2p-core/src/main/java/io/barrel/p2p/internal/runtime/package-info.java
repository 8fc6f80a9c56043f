/** Assembles a node, starts and stops it, and restarts it after a failure. */
@NullMarked
package io.barrel.p2p.internal.runtime;

import org.jspecify.annotations.NullMarked;
