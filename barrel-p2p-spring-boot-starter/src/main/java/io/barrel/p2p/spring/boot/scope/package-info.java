/** The scope of names, and its part of the endpoint. */
@NullMarked
package io.barrel.p2p.spring.boot.scope;

import org.jspecify.annotations.NullMarked;
