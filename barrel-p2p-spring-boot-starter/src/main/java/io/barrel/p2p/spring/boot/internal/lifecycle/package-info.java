/** What delays the start, the readiness and the shutdown of an application. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
