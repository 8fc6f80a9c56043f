/** Memory budgets and fair queueing. */
@NullMarked
package io.barrel.p2p.internal.base.memory;

import org.jspecify.annotations.NullMarked;
