package io.barrel.p2p.spring.boot.service;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Has the same effect as {@link P2pIdempotent}.
 *
 * @deprecated use {@link P2pIdempotent}
 */
@Deprecated
@P2pIdempotent
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface P2pRepeatable {}
