/** Links to authenticated peers, independent of Netty. */
@NullMarked
package io.barrel.p2p.internal.io.link;

import org.jspecify.annotations.NullMarked;
