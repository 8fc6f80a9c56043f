/** State and limits of a node. */
@NullMarked
package io.barrel.p2p.engine;

import org.jspecify.annotations.NullMarked;
