package io.barrel.p2p.spring.boot.internal.cloud;

import org.jspecify.annotations.Nullable;

/**
 * The addresses that an application's web servers are bound to.
 *
 * @param address address of the application's server; null if it accepts connections at all addresses of its host
 * @param managementAddress the same of the actuator's own server, if there is one
 * @param managementSecure whether the actuator's own server is called over HTTPS
 */
public record WebServers(@Nullable String address, @Nullable String managementAddress, boolean managementSecure) {}
