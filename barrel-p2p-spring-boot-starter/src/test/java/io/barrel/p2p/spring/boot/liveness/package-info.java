/** Seeded deployments of real nodes on a model of Kubernetes, under virtual time. */
@NullMarked
package io.barrel.p2p.spring.boot.liveness;

import org.jspecify.annotations.NullMarked;
