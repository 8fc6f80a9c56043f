/** The neighbours of a node, and joining and leaving the cluster. */
@NullMarked
package io.barrel.p2p.membership;

import org.jspecify.annotations.NullMarked;
