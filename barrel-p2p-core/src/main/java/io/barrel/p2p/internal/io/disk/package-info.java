/** The data directory, and files that are replaced atomically and that only the node can read. */
@NullMarked
package io.barrel.p2p.internal.io.disk;

import org.jspecify.annotations.NullMarked;
