package io.barrel.p2p.spring.boot.internal.cloud;

import org.jspecify.annotations.Nullable;

/**
 * The paths on an application's web servers.
 *
 * @param context prefix of all paths of the application; may be empty
 * @param actuator the actuator's path on the application's server; null if there is no actuator
 * @param ownActuator the actuator's path if it has a port of its own; null if there is no actuator
 */
public record WebPaths(
        String context, @Nullable String actuator, @Nullable String ownActuator) {}
