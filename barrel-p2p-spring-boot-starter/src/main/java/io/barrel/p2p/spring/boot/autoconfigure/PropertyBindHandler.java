package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.spring.boot.internal.support.MissingUnit;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertyResolver;

/**
 * Checks the values of {@code barrel.p2p} properties while they are bound. An empty value counts as not set, unless the
 * default would admit more callers. A variable that is not set or not expanded stops the start, and a comment or a
 * missing unit causes a warning. No message quotes a cookie.
 */
final class PropertyBindHandler extends AbstractBindHandler {

    private static final Logger logger =
            LoggerFactory.getLogger("io.barrel.p2p.spring.boot.autoconfigure.WrittenValues");
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of(P2pProperties.PREFIX);
    private static final ConfigurationPropertyName COOKIE = PREFIX.append("cookie");
    private static final ConfigurationPropertyName PREVIOUS_COOKIES = PREFIX.append("previous-cookies");
    private static final ConfigurationPropertyName TRUST_MODE =
            ConfigurationPropertyName.of(AccessProperties.TRUST_MODE);
    private static final ConfigurationPropertyName ROLES = ConfigurationPropertyName.of(AccessProperties.ROLES);
    private static final Set<String> DIRECTORIES = Set.of("data-dir", "auth.key-dir", "tls.cert-dir", "discovery.dir");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^{}:]+)}");

    /** A value that is only a placeholder, named as a variable or a property is. Any other may be the secret itself. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([A-Z0-9_]+|[a-z0-9._-]+)}");

    /** Not a number, as in "Plant #2". */
    static final Pattern COMMENT = Pattern.compile("\\s#(?!\\d)");

    private static final String MASK = "******";

    /** Seconds read as milliseconds are 1,000 times too short. Below a fiftieth of the default, that is assumed. */
    private static final int IMPLAUSIBLE = 50;

    private final PropertyResolver variables;

    PropertyBindHandler(BindHandler parent, PropertyResolver variables) {
        super(parent);
        this.variables = variables;
    }

    /** Binds by these rules where there is no bean of the properties. */
    static Binder binder(Environment environment) {
        return Binder.get(environment, new PropertyBindHandler(BindHandler.DEFAULT, environment));
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        if ((PREFIX.isAncestorOf(name) || name.equals(ROLES)) && written(name, context) instanceof CharSequence text) {
            // Spring replaces placeholders only in strings, and not in the content of a mounted file.
            String value =
                    text instanceof String string && !name.equals(ROLES) ? resolve(name, string) : text.toString();
            if (name.equals(TRUST_MODE) || name.equals(ROLES)) {
                requireValue(name, variables.resolvePlaceholders(value));
            } else if (UserText.strip(value).isEmpty()) {
                // A list cannot be bound if one of its elements is missing: empty elements are left out by the code
                // that reads the list.
                if (text instanceof String && !name.isLastElementIndexed()) {
                    return null;
                }
            } else if (name.equals(COOKIE)) {
                new ShellSyntax(variables).checkCookie(text.toString(), value);
            } else if (DIRECTORIES.contains(property(name))) {
                new ShellSyntax(variables).checkDirectory(property(name), text.toString(), value);
            }
        }
        return super.onStart(name, target, context);
    }

    /** An empty value is most likely that of a variable that nobody has set. */
    private static void requireValue(ConfigurationPropertyName name, String value) {
        if (UserText.value(value).isEmpty()) {
            throw new NodeStartException(
                    NodeStartException.Kind.UNSAFE_CONFIGURATION,
                    name + " is set, but empty, which would not restrict access.",
                    name.equals(ROLES)
                            ? "Name the roles of the operators, or remove the property."
                            : "Set it to strict or tofu, or remove the property.",
                    null);
        }
    }

    private static @Nullable Object written(ConfigurationPropertyName name, BindContext context) {
        return StreamSupport.stream(context.getSources().spliterator(), false)
                .map(source -> source.getConfigurationProperty(name))
                .filter(Objects::nonNull)
                .findFirst()
                .map(ConfigurationProperty::getValue)
                .orElse(null);
    }

    private String resolve(ConfigurationPropertyName name, String text) {
        try {
            return variables.resolveRequiredPlaceholders(text);
        } catch (IllegalArgumentException unresolved) {
            // The message of this exception has the whole value, which may be a secret.
            if (!isSecret(name)) {
                throw notSet(property(name), unresolvedPart(text));
            }
            Matcher reference = REFERENCE.matcher(text);
            throw reference.matches() && !variables.containsProperty(reference.group(1))
                    ? notSet(property(name), text)
                    : new InvalidConfigurationException(
                            property(name),
                            MASK,
                            "refers to a variable that is not set: set it, or choose a secret in which no brace"
                                    + " follows a dollar sign, which Spring reads as a placeholder");
        }
    }

    private static boolean isSecret(ConfigurationPropertyName name) {
        return name.equals(COOKIE) || name.equals(PREVIOUS_COOKIES) || PREVIOUS_COOKIES.isAncestorOf(name);
    }

    /** The text with all variables replaced that are set, so that the error names none of those. */
    private String unresolvedPart(String text) {
        try {
            return variables.resolvePlaceholders(text);
        } catch (IllegalArgumentException circular) {
            return text;
        }
    }

    /** Otherwise the placeholder would become the value, such as a cookie anybody can read in the documentation. */
    private static InvalidConfigurationException notSet(String property, String text) {
        Matcher variable = VARIABLE.matcher(text);
        String name = variable.find() ? variable.group(1) : "…";
        return new InvalidConfigurationException(
                property,
                "${" + name + "}",
                "refers to a variable that is not set: set " + name + ", or give it a default, as in ${" + name
                        + ":…}");
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        ConfigurationProperty written = context.getConfigurationProperty();
        // A property that is read alone is bound again with its record.
        if (written != null && PREFIX.isAncestorOf(name) && !isSecret(name) && context.getDepth() > 0) {
            if (result instanceof Duration duration) {
                warnOfSeconds(property(name), duration, written);
            } else if (KnownProperties.names().contains(property(name)) && !(result instanceof Map)) {
                warnOfComment(name, result.toString());
            }
        }
        Object meant = name.equals(PREVIOUS_COOKIES) && written != null && name.equals(written.getName())
                ? secrets(written.getValue().toString(), result)
                : result;
        return super.onSuccess(name, target, context, meant);
    }

    /** Binding trims list elements, but white space counts in a secret. So text without a comma is taken unchanged. */
    private Object secrets(String text, Object elements) {
        String one = variables.resolvePlaceholders(text);
        return one.indexOf(',') < 0 ? List.of(one) : elements;
    }

    /**
     * Paths are bound as text, but code such as a {@code @DynamicPropertySource} may have set a {@link Path} object.
     * YAML makes numbers of the booleans 0 and 1.
     */
    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        if (error instanceof UnboundConfigurationPropertiesException && PREFIX.isAncestorOf(name)) {
            // Spring Boot's own report has no fix, and shows the values, which may be cookies.
            throw new InvalidConfigurationException(
                    property(name), "…", "must be a list of single values whose indexes begin at 0 and have no gap");
        }
        ConfigurationProperty written = context.getConfigurationProperty();
        Object value = written != null && PREFIX.isAncestorOf(name) ? written.getValue() : null;
        if (value instanceof Integer number
                && (number == 0 || number == 1)
                && target.getBoxedType().toClass() == Boolean.class) {
            return number == 1;
        }
        if (value instanceof Path path) {
            return path.toString();
        }
        if (error instanceof ConversionException && isSecret(name)) {
            // Spring Boot's own report shows the value.
            throw new InvalidConfigurationException(property(name), MASK, "must be text");
        }
        return super.onFailure(name, target, context, error);
    }

    private static String property(ConfigurationPropertyName name) {
        return name.toString().substring(P2pProperties.PREFIX.length() + 1);
    }

    private void warnOfComment(ConfigurationPropertyName name, String value) {
        boolean ofApplication = property(name).equals("scope") && value.equals("application");
        String used = ofApplication ? variables.getProperty("spring.application.name", "") : value;
        if (COMMENT.matcher(used).find()) {
            logger.warn(
                    "{} is '{}', including the text from # on. If that is a comment, move it to a line of its own",
                    name,
                    LogSafeText.of(used));
        }
    }

    private void warnOfSeconds(String property, Duration duration, ConfigurationProperty written) {
        KnownProperties.defaultDuration(property)
                .filter(usual -> duration.multipliedBy(IMPLAUSIBLE).compareTo(usual) < 0)
                .flatMap(usual -> MissingUnit.warning(
                        written.getName().toString(),
                        variables.resolvePlaceholders(written.getValue().toString())))
                .ifPresent(logger::warn);
    }
}
