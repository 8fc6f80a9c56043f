/** The replica that holds jobs and reminders. */
@NullMarked
package io.barrel.p2p.internal.state.schedule;

import org.jspecify.annotations.NullMarked;
