/** Threads whose end can be awaited, so that none outlives the node or the application that started it. */
@NullMarked
package io.barrel.p2p.concurrent;

import org.jspecify.annotations.NullMarked;
