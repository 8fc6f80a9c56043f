package io.barrel.p2p.spring.boot.service;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a service's interface as idempotent: it may safely run twice for one call, like a method that only
 * reads. If the called instance is lost, clients of {@link P2pClients} then retry on another one, although the first
 * may have handled the call. On an interface, the annotation applies to all methods that are declared there. It has no
 * effect on {@link P2pOneWay} methods, whose failures are not reported to the caller.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface P2pIdempotent {}
