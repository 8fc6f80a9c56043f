/** What all state machines have in common: they return effects in place of doing I/O, and read no clock. */
@NullMarked
package io.barrel.p2p.internal.protocol;

import org.jspecify.annotations.NullMarked;
