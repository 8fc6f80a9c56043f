/** Memory budgets for what is queued, handled or cached on a node, and fair queueing. */
@NullMarked
package io.barrel.p2p.memory;

import org.jspecify.annotations.NullMarked;
