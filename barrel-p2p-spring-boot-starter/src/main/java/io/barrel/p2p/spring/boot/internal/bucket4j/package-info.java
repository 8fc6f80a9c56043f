/** Runs the buckets of Bucket4j on the owners of their keys. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.bucket4j;

import org.jspecify.annotations.NullMarked;
