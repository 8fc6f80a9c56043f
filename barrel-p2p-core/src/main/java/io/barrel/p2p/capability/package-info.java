/** The life cycle that all capabilities of a node share. Internal. */
@NullMarked
package io.barrel.p2p.capability;

import org.jspecify.annotations.NullMarked;
