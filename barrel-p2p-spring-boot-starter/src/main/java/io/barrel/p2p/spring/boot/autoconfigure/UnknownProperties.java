package io.barrel.p2p.spring.boot.autoconfigure;

import static java.util.Objects.requireNonNull;
import static org.springframework.boot.context.properties.source.ConfigurationPropertyState.PRESENT;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.spring.boot.actuate.HealthProperties;
import io.barrel.p2p.spring.boot.internal.cloud.CloudProperties;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.jdbc.JdbcFenceProperties;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.PropertySourceInfo;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reports the keys that were meant for {@code barrel.p2p} and have no effect, and stops the start if one was meant to
 * guard access. A post-processor, so that it exists before any bean can fail.
 */
@SuppressWarnings("NullAway.Init") // Spring calls the setters first
final class UnknownProperties
        implements BeanPostProcessor, BeanFactoryAware, EnvironmentAware, SmartInitializingSingleton, DisposableBean {

    private static final Logger logger = LoggerFactory.getLogger(UnknownProperties.class);

    private static final Pattern OWN_KEY = Pattern.compile("(?i)barrel[._]p2p[._](.*)");

    /** A wrong separator, or braces in YAML, make the cookie a part of its key. */
    private static final Pattern AFTER_COOKIE = Pattern.compile("(?is)(?<=cookies?)(?!\\[\\d+]$|.only.nodes)[^\\w-].*");

    /** JdbcFence reads the first, and the node the second, while the rest of their section is off. */
    private static final Set<String> ALWAYS_READ = Set.of("jdbc.table-prefix", "health.bootstrap-timeout");

    /** Environment variables that Kubernetes and Docker set in containers for a service named {@code barrel-p2p}. */
    private static final Pattern OF_A_SERVICE =
            Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT_\\d+_(TCP|UDP).*)");

    /** An empty value, which YAML makes of a section without entries, or that of such a service's {@code _PORT}. */
    private static final Pattern NO_SETTING = Pattern.compile("\\s*|(tcp|udp)://.*");

    /** The keys of loggers, meters and the info endpoint may contain our prefix. */
    private static final Pattern OF_SPRING_BOOT =
            Pattern.compile("(?i)(logging.(level|group)|management.(metrics|observations)|info[._]).*");

    private final Set<String> checked = new HashSet<>();
    private ListableBeanFactory beans;
    private ConfigurableEnvironment environment;
    private @Nullable DiscoveryProperties discovery;

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        this.beans = (ListableBeanFactory) beanFactory;
    }

    @Override
    public void setEnvironment(Environment environment) {
        this.environment = (ConfigurableEnvironment) environment;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof DiscoveryProperties bound) {
            discovery = bound;
        }
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        SingletonSupplier<ApplicationKeys> application = applicationKeys();
        keys().forEach(key -> refuseNearMiss(key, application));
        report(application, problem -> IgnoredConfiguration.report(beans, problem));
    }

    /** Names them if the start has failed before they were reported: one of them may be the cause. */
    @Override
    public void destroy() {
        report(applicationKeys(), problem -> logger.warn("{} {}", problem.cause(), problem.fix()));
    }

    private SingletonSupplier<ApplicationKeys> applicationKeys() {
        return SingletonSupplier.of(() -> new ApplicationKeys(environment, beans));
    }

    private void refuseNearMiss(Key key, SingletonSupplier<ApplicationKeys> application) {
        // A variable such as STAGING_BARREL_P2P_COOKIE is somebody else's, and no slip of indentation.
        AccessProperties.resembling(
                        key.unprefixed(key.name()), !(key.source() instanceof SystemEnvironmentPropertySource))
                .filter(meant ->
                        key.property().isEmpty() && (meant.startsWith(P2pProperties.PREFIX) || !key.sets(meant, true)))
                .filter(meant -> !NO_SETTING.matcher(key.value()).matches() && !key.isUsedBy(application.obtain()))
                .filter(meant -> !isHarmless(key, meant))
                .ifPresent(meant -> {
                    throw new NodeStartException(
                            NodeStartException.Kind.UNSAFE_CONFIGURATION,
                            key.describe("is not a property, but resembles " + meant + ", which guards access"),
                            "Rename it to " + meant + ", or remove it." + spelling(meant, key),
                            null);
                });
    }

    /** Whether the property has that value anyway, or is a cookie that is set, as beside an imported .env file. */
    private boolean isHarmless(Key key, String meant) {
        String value = environment.getProperty(meant, "");
        return value.equals(key.value()) || (meant.equals(AccessProperties.COOKIE) && !value.isEmpty());
    }

    private void report(SingletonSupplier<ApplicationKeys> application, Consumer<Problem> problems) {
        keys().filter(key -> checked.add(key.name()))
                .forEach(key -> key.property()
                        .map(property -> inactive(key, property))
                        .orElseGet(() -> unknown(key))
                        .filter(problem -> !NO_SETTING.matcher(key.value()).matches())
                        .filter(problem -> !key.isUsedBy(application.obtain()))
                        .ifPresent(problems));
    }

    private Stream<Key> keys() {
        return environment.getPropertySources().stream().flatMap(UnknownProperties::keys);
    }

    private static Stream<Key> keys(PropertySource<?> source) {
        return source instanceof EnumerablePropertySource<?> enumerable
                ? Stream.of(enumerable.getPropertyNames())
                        .filter(UnknownProperties::mayBeOurs)
                        .map(name -> Key.of(source, name))
                : Stream.empty();
    }

    private static boolean mayBeOurs(String key) {
        String lower = key.toLowerCase(Locale.ROOT);
        return (lower.contains("barrel") || lower.contains("p2p") || lower.contains("role"))
                && !OF_A_SERVICE.matcher(key).matches()
                && !OF_SPRING_BOOT.matcher(key).matches();
    }

    /** Below our prefix every key is ours. Elsewhere, only one that spells a property of ours is. */
    private static Optional<Problem> unknown(Key key) {
        Matcher own = OWN_KEY.matcher(key.unprefixed(key.shown()));
        return PropertySuggestions.spelledBy(key.shown())
                .or(() -> own.matches() ? PropertySuggestions.resembling(own.group(1)) : Optional.empty())
                .map(meant -> "Correct or remove it; did you mean " + meant + "?" + spelling(meant, key))
                .or(() -> own.matches() ? Optional.of("Correct or remove it.") : Optional.empty())
                .map(fix -> key.ignored("is not a property of this version and has no effect", fix));
    }

    private static String spelling(String meant, Key key) {
        if (key.source() instanceof SystemEnvironmentPropertySource) {
            String variable = key.prefix().isEmpty() ? meant : key.prefix() + "." + meant;
            return " Its environment variable is "
                    + variable.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT) + ".";
        }
        return key.name().indexOf(P2pProperties.PREFIX + ".") > 0 ? " In YAML, \"barrel:\" must not be indented." : "";
    }

    /** A section whose switch is set is as intended, and so is a part of it that is set to false. */
    private Optional<Problem> inactive(Key key, String property) {
        String section = property.substring(0, Math.max(0, property.indexOf('.')));
        String enabled = P2pProperties.PREFIX + "." + section + ".enabled";
        Optional<String> fix = switch (section) {
            case "jdbc", "stomp" -> Optional.of("Set " + enabled + " to true, or to false if that is intended.");
            case "discovery" ->
                Optional.ofNullable(discovery)
                        .flatMap(bound -> DiscoverySelection.unlistedBackendOf(property, bound))
                        .map(backend -> "Add " + backend + " to barrel.p2p.discovery.backends, or remove the setting.");
            case "jdbc-fence" ->
                without(JdbcFenceProperties.class, "Configure a DataSource, or mark one of several @Primary.");
            case "health" ->
                without(
                        HealthProperties.class,
                        "Add spring-boot-starter-actuator, and leave management.health.p2p.enabled on.");
            case "cloud" ->
                without(
                        CloudProperties.class,
                        "Add spring-cloud-commons and leave its discovery on, or set " + enabled + "=false.");
            default -> Optional.empty();
        };
        return fix.filter(any -> !environment.containsProperty(enabled) && !ALWAYS_READ.contains(property))
                .filter(any -> !key.value().equals("false"))
                .map(text -> key.ignored("has no effect, because its feature is not active", text));
    }

    private Optional<String> without(Class<?> bean, String fix) {
        return beans.getBeanNamesForType(bean, true, false).length == 0 ? Optional.of(fix) : Optional.empty();
    }

    /**
     * @param prefix the application's prefix for environment variables; usually empty
     * @param alone a source of only this key, so that Spring Boot's own rules tell which names it sets
     */
    private record Key(PropertySource<?> source, String name, String prefix, ConfigurationPropertySource alone) {

        static Key of(PropertySource<?> source, String name) {
            PropertySource<?> copy = source instanceof SystemEnvironmentPropertySource
                    ? new SystemEnvironmentPropertySource(source.getName(), Map.of(name, ""))
                    : new MapPropertySource(source.getName(), Map.of(name, ""));
            ConfigurationPropertySource alone = requireNonNull(ConfigurationPropertySource.from(copy));
            String prefix = source instanceof PropertySourceInfo info ? info.getPrefix() : null;
            return new Key(source, name, prefix == null ? "" : prefix, alone.withPrefix(prefix));
        }

        /** Our property that it sets, or of which it sets an entry or an element. */
        Optional<String> property() {
            return KnownProperties.names().stream().filter(this::belongsTo).findFirst();
        }

        private boolean belongsTo(String known) {
            String property = P2pProperties.PREFIX + "." + known;
            Class<?> type = KnownProperties.type(known);
            return sets(property, type == Map.class || (type == List.class && name.matches(".*[\\[._]\\d+[]_]?")));
        }

        boolean isUsedBy(ApplicationKeys application) {
            return application.placeholders.stream().anyMatch(used -> name.equals(used) || sets(used, false))
                    || application.bound.stream().anyMatch(used -> sets(used, true));
        }

        private boolean sets(String property, boolean orBelow) {
            ConfigurationPropertyName parsed = ConfigurationPropertyName.adapt(property, '.');
            // OriginalKeys and NamedOptions also read the keys that Spring Boot drops.
            return alone.getConfigurationProperty(parsed) != null
                    || (orBelow && (alone.containsDescendantOf(parsed) == PRESENT || name.startsWith(property + ".")));
        }

        String value() {
            return String.valueOf(source.getProperty(name));
        }

        String shown() {
            return AFTER_COOKIE.matcher(name).replaceFirst("…");
        }

        String unprefixed(String text) {
            return text.replaceFirst("(?i)^" + Pattern.quote(prefix + "_"), "");
        }

        Problem ignored(String cause, String fix) {
            return ProblemCode.CONFIGURATION_IGNORED.warning(shown(), describe(cause), fix);
        }

        String describe(String cause) {
            // An origin may repeat the key.
            Origin origin = shown().equals(name) ? OriginLookup.getOrigin(source, name) : null;
            return shown() + " " + cause + (origin == null ? "." : " (" + origin + ").");
        }
    }
}
