package io.barrel.p2p.error;

import io.barrel.p2p.internal.base.error.DurationText;
import io.barrel.p2p.internal.base.text.LogSafeText;
import java.time.Duration;

/** A property has an invalid value; nothing was started. */
public final class InvalidConfigurationException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final String property;
    private final String problem;

    /**
     * An exception for one property.
     *
     * @param property the name below {@code barrel.p2p}, such as {@code membership.active-size}
     * @param value what was given; pass a mask for a secret; a duration is shown as {@code DurationText}
     * @param problem what is wrong and how to fix it, as the rest of a sentence: "must be between 1 and 64"
     */
    public InvalidConfigurationException(String property, Object value, String problem) {
        super(property + "=" + shown(value) + " " + problem);
        this.property = property;
        this.problem = problem;
    }

    /** As {@link #InvalidConfigurationException(String, Object, String)}, with the failure that shows the problem. */
    public InvalidConfigurationException(String property, Object value, String problem, Throwable cause) {
        this(property, value, problem);
        initCause(cause);
    }

    private static String shown(Object value) {
        return LogSafeText.of(value instanceof Duration duration ? DurationText.of(duration) : String.valueOf(value));
    }

    /** The property's name below {@code barrel.p2p}. */
    public String property() {
        return property;
    }

    /** What is wrong and how to fix it. */
    public String problem() {
        return problem;
    }
}
