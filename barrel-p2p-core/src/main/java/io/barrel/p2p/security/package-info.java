/** Identity, trust, admission of peers and key rotation. */
@NullMarked
package io.barrel.p2p.security;

import org.jspecify.annotations.NullMarked;
