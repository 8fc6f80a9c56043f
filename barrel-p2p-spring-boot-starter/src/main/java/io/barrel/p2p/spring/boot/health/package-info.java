/** Replaces Spring Boot's record of the availability, so that probes see a held readiness and a failed node. */
@NullMarked
package io.barrel.p2p.spring.boot.health;

import org.jspecify.annotations.NullMarked;
