/**
 * A network in memory, and time that passes only when the test advances it. The nodes of an in-memory cluster run on
 * them. Everything is confined to the thread that created it.
 */
@NullMarked
package io.barrel.p2p.test.internal.memory;

import org.jspecify.annotations.NullMarked;
