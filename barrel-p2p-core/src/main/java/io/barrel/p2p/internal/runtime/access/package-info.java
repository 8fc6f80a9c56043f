/** Admission of peers: pins, policies, revocations and clock skew. */
@NullMarked
package io.barrel.p2p.internal.runtime.access;

import org.jspecify.annotations.NullMarked;
