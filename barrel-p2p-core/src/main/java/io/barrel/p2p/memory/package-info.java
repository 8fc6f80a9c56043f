/** How much of the JVM's memory may wait, be handled or be kept on a node, and in which order what waits has its turn. */
@NullMarked
package io.barrel.p2p.memory;

import org.jspecify.annotations.NullMarked;
