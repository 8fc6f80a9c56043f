/** The authentication handshake: identity, cookie proof, pins and key succession. */
@NullMarked
package io.barrel.p2p.internal.protocol.handshake;

import org.jspecify.annotations.NullMarked;
