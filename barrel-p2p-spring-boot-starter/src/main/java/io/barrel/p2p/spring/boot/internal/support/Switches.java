package io.barrel.p2p.spring.boot.internal.support;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.text.UserText;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;

/** Reads boolean properties before they are bound, with the result that binding has. */
public final class Switches {

    /** Whether the application runs a node. */
    public static final String NODE = P2pProperties.PREFIX + ".enabled";

    private Switches() {}

    /**
     * The value of a switch, or the default if it is missing or blank.
     *
     * @param name a property below {@code barrel.p2p}, with that prefix
     * @throws InvalidConfigurationException if it is not a boolean
     */
    public static boolean read(Environment environment, String name, boolean byDefault) {
        String text = environment.resolveRequiredPlaceholders(
                Binder.get(environment).bind(name, String.class).orElseGet(() -> ""));
        try {
            return UserText.strip(text).isEmpty()
                    ? byDefault
                    : Boolean.TRUE.equals(
                            DefaultConversionService.getSharedInstance().convert(text, Boolean.class));
        } catch (ConversionException e) {
            throw new InvalidConfigurationException(
                    name.substring(P2pProperties.PREFIX.length() + 1),
                    text,
                    "must be true or false, without quotes or a comment",
                    e);
        }
    }
}
