/** The queues between application and event loop: messages, broadcasts, commands and events. */
@NullMarked
package io.barrel.p2p.internal.runtime.delivery;

import org.jspecify.annotations.NullMarked;
