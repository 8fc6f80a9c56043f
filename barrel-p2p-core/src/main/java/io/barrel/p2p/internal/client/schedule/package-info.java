/** Implements jobs and reminders, and runs their methods. */
@NullMarked
package io.barrel.p2p.internal.client.schedule;

import org.jspecify.annotations.NullMarked;
