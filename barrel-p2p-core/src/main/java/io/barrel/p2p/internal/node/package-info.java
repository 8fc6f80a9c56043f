/** The state machines of one node, wired together without I/O: the same in production and in the simulator. */
@NullMarked
package io.barrel.p2p.internal.node;

import org.jspecify.annotations.NullMarked;
