/** Byte streams between two nodes: framing, buffers and flow control. */
@NullMarked
package io.barrel.p2p.internal.protocol.stream;

import org.jspecify.annotations.NullMarked;
