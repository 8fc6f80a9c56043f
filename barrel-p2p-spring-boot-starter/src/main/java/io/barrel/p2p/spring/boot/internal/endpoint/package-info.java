/** What a feature needs to add sections and operations to the endpoint. */
@NullMarked
package io.barrel.p2p.spring.boot.internal.endpoint;

import org.jspecify.annotations.NullMarked;
