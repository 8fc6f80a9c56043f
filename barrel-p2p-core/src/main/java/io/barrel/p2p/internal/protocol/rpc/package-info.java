/** Requests and one-way messages to any member, with acknowledgement, ordering and backpressure. */
@NullMarked
package io.barrel.p2p.internal.protocol.rpc;

import org.jspecify.annotations.NullMarked;
