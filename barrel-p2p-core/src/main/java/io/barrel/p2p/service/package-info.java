/**
 * The registry of services: every node knows which members offer which service (docs/contributing/protocol.md,
 * Services).
 */
@NullMarked
package io.barrel.p2p.service;

import org.jspecify.annotations.NullMarked;
