/** The implementation. Nothing here or below is API: it may change in any release. ARCHITECTURE.md has the layers. */
@NullMarked
package io.barrel.p2p.internal;

import org.jspecify.annotations.NullMarked;
