/** Calls from other threads to the event loop of a node, their completion, timers, and the shutdown of executors. */
@NullMarked
package io.barrel.p2p.loop;

import org.jspecify.annotations.NullMarked;
