package org.springframework.retry.annotation;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands in for Spring Retry, whose jar would make the load balancer of other tests retry. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Retryable {}
