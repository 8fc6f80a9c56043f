/** Real nodes in one process, each behind its own proxy, whose threads can be paused. */
@NullMarked
package io.barrel.p2p.test.internal.quic;

import org.jspecify.annotations.NullMarked;
