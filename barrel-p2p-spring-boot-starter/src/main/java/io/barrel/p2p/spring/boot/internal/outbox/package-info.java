/** Reminders in the caller's transaction, with the transactional outbox or without it. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.outbox;

import org.jspecify.annotations.NullMarked;
