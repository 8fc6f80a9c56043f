/** The status of the store, and the synchronization with the cluster. */
@NullMarked
package io.barrel.p2p.store;

import org.jspecify.annotations.NullMarked;
