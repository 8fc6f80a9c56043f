package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.event.Subscription;
import java.util.function.Supplier;

/**
 * Something that a bean offers, such as a handler or a service.
 *
 * @param name its name in log lines
 * @param begin registers it with the node; closing the returned subscription removes it. Throws
 *     {@link IllegalStateException} if its address or name is taken
 */
public record Registration(String name, Supplier<Subscription> begin) {}
