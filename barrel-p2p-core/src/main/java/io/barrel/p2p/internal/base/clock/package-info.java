/** Hybrid logical clock and the detection of clock skew. */
@NullMarked
package io.barrel.p2p.internal.base.clock;

import org.jspecify.annotations.NullMarked;
