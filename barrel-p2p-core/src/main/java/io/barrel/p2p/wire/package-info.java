/** Names and addresses of nodes, and how they are authenticated. */
@NullMarked
package io.barrel.p2p.wire;

import org.jspecify.annotations.NullMarked;
