package io.barrel.p2p.spring.boot.internal.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Conditional;

/**
 * Names the former auto-configuration that defined a bean, or all beans of a class. Excluding that name omits these
 * beans and no others; importing it defines these and no others.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Conditional(MovedFromCondition.class)
public @interface MovedFrom {

    /** The class name, relative to {@code io.barrel.p2p.spring.boot}. */
    String value();
}
