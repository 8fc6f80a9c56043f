/** Tests of locks by key and rate limits. */
@NullMarked
package io.barrel.p2p.spring.boot.lock;

import org.jspecify.annotations.NullMarked;
