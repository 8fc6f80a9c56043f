/** Implements the service registry and calls to services. */
@NullMarked
package io.barrel.p2p.internal.client.service;

import org.jspecify.annotations.NullMarked;
