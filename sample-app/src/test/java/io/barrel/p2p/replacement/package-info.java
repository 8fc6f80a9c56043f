/** Replicas with empty disks that replace each other under load. Outside the sample's package, to avoid its scan. */
@NullMarked
package io.barrel.p2p.replacement;

import org.jspecify.annotations.NullMarked;
