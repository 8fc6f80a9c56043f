/** Joins the cluster through discovered contacts, and announces this node. */
@NullMarked
package io.barrel.p2p.internal.runtime.join;

import org.jspecify.annotations.NullMarked;
