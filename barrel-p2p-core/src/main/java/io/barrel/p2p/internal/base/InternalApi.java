package io.barrel.p2p.internal.base;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a member of a documented type that is public only because an internal package uses it. It is not API, may
 * change in any release, and is hidden in the Javadoc.
 */
@Documented
@Target({ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface InternalApi {}
