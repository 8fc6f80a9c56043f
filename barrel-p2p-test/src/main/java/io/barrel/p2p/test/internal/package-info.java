/** What the hosts of in-memory and QUIC nodes have in common. Internal. */
@NullMarked
package io.barrel.p2p.test.internal;

import org.jspecify.annotations.NullMarked;
