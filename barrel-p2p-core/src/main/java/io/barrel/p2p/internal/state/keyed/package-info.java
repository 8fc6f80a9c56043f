/** Locks and buckets by key, which the owner of a seat decides on. */
@NullMarked
package io.barrel.p2p.internal.state.keyed;

import org.jspecify.annotations.NullMarked;
