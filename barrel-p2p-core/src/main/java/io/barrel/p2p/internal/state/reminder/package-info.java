/** Reminders. */
@NullMarked
package io.barrel.p2p.internal.state.reminder;

import org.jspecify.annotations.NullMarked;
