/** Who can join a cluster from another host. */
@NullMarked
package io.barrel.p2p.spring.boot.access;

import org.jspecify.annotations.NullMarked;
