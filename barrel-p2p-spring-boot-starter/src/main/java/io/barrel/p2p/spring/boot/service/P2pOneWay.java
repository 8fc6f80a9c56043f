package io.barrel.p2p.spring.boot.service;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@code void} method of a service's interface as fire-and-forget. A client of {@link P2pClients} sends a call
 * with {@link io.barrel.p2p.service.ServiceRegistry#cast}, to the instance that
 * {@link io.barrel.p2p.service.ServiceRegistry#whereis} chooses, and returns at once. The call is never retried. If
 * there is no instance, the message is lost or the method throws, the caller does not learn of it.
 *
 * <p>Only the client's interface decides; the service handles both kinds of calls. On a method that returns a value or
 * a future, or only on the implementation of an interface's method, the annotation causes an
 * {@link io.barrel.p2p.spring.boot.method.InvalidMethodException}.
 *
 * @since 0.1.0+10
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface P2pOneWay {}
