/** Common code of the annotations: finds and checks annotated methods, and converts payloads to their parameters. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.method;

import org.jspecify.annotations.NullMarked;
