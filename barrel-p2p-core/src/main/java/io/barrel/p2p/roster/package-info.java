/** The members of the cluster and their status. */
@NullMarked
package io.barrel.p2p.roster;

import org.jspecify.annotations.NullMarked;
