/** File transfer between nodes. */
@NullMarked
package io.barrel.p2p.file;

import org.jspecify.annotations.NullMarked;
