/** The locks behind the starter's ShedLock provider. */
@NullMarked
package io.barrel.p2p.internal.client.lock;

import org.jspecify.annotations.NullMarked;
