/** Replicas with empty disks that replace each other under load. Outside the sample's package, so that the sample does not scan it. */
@NullMarked
package io.barrel.p2p.replacement;

import org.jspecify.annotations.NullMarked;
