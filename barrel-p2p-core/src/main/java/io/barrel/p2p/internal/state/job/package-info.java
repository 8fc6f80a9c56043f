/** Scheduled jobs. */
@NullMarked
package io.barrel.p2p.internal.state.job;

import org.jspecify.annotations.NullMarked;
