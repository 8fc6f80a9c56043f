/** The {@code p2p} endpoint with its sections and console, the health indicator, and audit events. */
@NullMarked
package io.barrel.p2p.spring.boot.actuate;

import org.jspecify.annotations.NullMarked;
