/** Drives the state machines on the event loop and applies their effects. */
@NullMarked
package io.barrel.p2p.internal.runtime.engine;

import org.jspecify.annotations.NullMarked;
