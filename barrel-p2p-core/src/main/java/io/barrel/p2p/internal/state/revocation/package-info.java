/** Signed revocations of node names and keys. */
@NullMarked
package io.barrel.p2p.internal.state.revocation;

import org.jspecify.annotations.NullMarked;
