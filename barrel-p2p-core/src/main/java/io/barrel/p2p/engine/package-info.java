/** One event loop that passes inputs to the state machines and applies their outputs. */
@NullMarked
package io.barrel.p2p.engine;

import org.jspecify.annotations.NullMarked;
