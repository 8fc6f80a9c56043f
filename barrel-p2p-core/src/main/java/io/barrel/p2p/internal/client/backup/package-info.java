/** Implements backup, export and import. */
@NullMarked
package io.barrel.p2p.internal.client.backup;

import org.jspecify.annotations.NullMarked;
