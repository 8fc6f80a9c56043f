/** A replicated last-writer-wins map: changes are broadcast, and anti-entropy repairs what was missed. */
@NullMarked
package io.barrel.p2p.internal.protocol.replica;

import org.jspecify.annotations.NullMarked;
