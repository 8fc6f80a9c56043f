/** Calls from other threads to the event loop, its timers, and the shutdown of executors. */
@NullMarked
package io.barrel.p2p.internal.runtime.loop;

import org.jspecify.annotations.NullMarked;
