/** Frames, their size limits, pooled buffers and the session message. */
@NullMarked
package io.barrel.p2p.internal.base.framing;

import org.jspecify.annotations.NullMarked;
