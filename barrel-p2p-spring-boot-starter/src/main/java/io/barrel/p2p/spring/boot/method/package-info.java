/** Converts payloads to and from the parameters and results of annotated methods. */
@NullMarked
package io.barrel.p2p.spring.boot.method;

import org.jspecify.annotations.NullMarked;
