/** Which members offer which service. */
@NullMarked
package io.barrel.p2p.internal.state.service;

import org.jspecify.annotations.NullMarked;
