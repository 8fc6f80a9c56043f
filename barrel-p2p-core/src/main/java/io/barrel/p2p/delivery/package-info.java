/** The bridge between application threads and the loop: messages, streams, broadcasts, commands and events. */
@NullMarked
package io.barrel.p2p.delivery;

import org.jspecify.annotations.NullMarked;
