package io.barrel.p2p.spring.boot.autoconfigure;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Conditional;

/**
 * As {@code @ConditionalOnBooleanProperty}, which compares text, but converts the values as binding does. A blank value
 * is missing, and one that is not a boolean stops the start.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(OnSwitchCondition.class)
@interface ConditionalOnSwitch {

    /** The properties, all of which must match. */
    String[] value();

    boolean havingValue() default true;

    /** The value of a missing property. */
    boolean byDefault() default true;
}
