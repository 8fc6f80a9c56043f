/** Crosses each place at which a node calls application code with each mistake that such code makes. */
@NullMarked
package io.barrel.p2p.spring.boot.mistakes;

import org.jspecify.annotations.NullMarked;
