/** What all state machines have in common: how they act on the world without doing I/O. */
@NullMarked
package io.barrel.p2p.machine;

import org.jspecify.annotations.NullMarked;
