/** Queries the discovery backends and resolves their contacts. */
@NullMarked
package io.barrel.p2p.internal.io.discovery;

import org.jspecify.annotations.NullMarked;
