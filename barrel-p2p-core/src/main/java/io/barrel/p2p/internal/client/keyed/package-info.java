/** Locks and buckets by key. */
@NullMarked
package io.barrel.p2p.internal.client.keyed;

import org.jspecify.annotations.NullMarked;
