/** Registers listener and handler methods with the node, and observes messages. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.messaging;

import org.jspecify.annotations.NullMarked;
