/** Counters and meters. */
@NullMarked
package io.barrel.p2p.internal.runtime.metrics;

import org.jspecify.annotations.NullMarked;
