/** Keeps apart the names of different applications in one cluster. */
@NullMarked
package io.barrel.p2p.internal.state.scope;

import org.jspecify.annotations.NullMarked;
