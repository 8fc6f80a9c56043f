/** Locks by key, for code and for annotated methods. */
@NullMarked
package io.barrel.p2p.spring.boot.lock;

import org.jspecify.annotations.NullMarked;
