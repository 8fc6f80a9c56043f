/** The member list, with suspicion and refutation as in SWIM. */
@NullMarked
package io.barrel.p2p.internal.protocol.swim;

import org.jspecify.annotations.NullMarked;
