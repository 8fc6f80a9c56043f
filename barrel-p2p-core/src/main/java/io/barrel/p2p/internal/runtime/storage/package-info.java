/** Writes the replicated state to the store, in batches. */
@NullMarked
package io.barrel.p2p.internal.runtime.storage;

import org.jspecify.annotations.NullMarked;
