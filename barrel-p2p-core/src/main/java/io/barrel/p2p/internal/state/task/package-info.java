/** What jobs and reminders share: their replicated state, and the runs on this node. */
@NullMarked
package io.barrel.p2p.internal.state.task;

import org.jspecify.annotations.NullMarked;
