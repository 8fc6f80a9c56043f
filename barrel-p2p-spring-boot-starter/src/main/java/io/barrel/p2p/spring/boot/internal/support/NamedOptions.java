package io.barrel.p2p.spring.boot.internal.support;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.spring.boot.internal.support.OptionProperty.Match;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Options for things the application names, such as maps: the properties {@code prefix.name.option}. Binding them to a
 * {@code Map} would lose names with dots and colons, and the case of environment variables. Each option comes from the
 * first property source that sets it. As a bean, it also warns of options that match nothing. Any thread may call it.
 * Its monitor guards the first use of a name and the warnings; later uses read a concurrent map.
 *
 * @param <T> a record with one component of a simple type for each option
 */
public final class NamedOptions<T extends Record>
        implements ApplicationListener<ApplicationReadyEvent>, DisposableBean {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.support.NamedOptions");

    /** Applications use many names for the first time in their first requests, not while they start. */
    private static final Duration FIRST_USE = Duration.ofSeconds(5);

    private final String prefix;
    private final Class<T> type;
    private final String kind;
    private final Supplier<? extends Collection<String>> existing;
    private final PlaceholdersResolver placeholders;
    private final List<OptionProperty> properties;
    private final T defaults;

    /** Only names that resemble one in the properties, so that it stays small. */
    private final Map<String, T> used = new ConcurrentHashMap<>();

    /** The name that each environment variable was applied to. */
    private final Map<OptionProperty, String> applied = new HashMap<>();

    private final Set<String> warned = new HashSet<>();
    private final List<Problem> unknown = new ArrayList<>();
    private final DelayScheduler scheduler = new DelayScheduler("barrel-p2p-options");
    private volatile boolean ready;
    private boolean checked;

    /**
     * Reads the properties, and warns of misspelled options and of durations without a unit.
     *
     * @param prefix such as {@code barrel.p2p.map.maps}
     * @param kind what has the names, for warnings: {@code map}
     * @param existing names that are known to exist, though {@link #get} may not have been called for them
     * @throws org.springframework.boot.context.properties.bind.BindException if a value does not fit its option
     */
    public NamedOptions(
            ConfigurableEnvironment environment,
            String prefix,
            Class<T> type,
            String kind,
            Supplier<? extends Collection<String>> existing) {
        this.prefix = prefix;
        this.type = type;
        this.kind = kind;
        this.existing = existing;
        this.placeholders = new PropertySourcesPlaceholdersResolver(environment);
        Map<String, Class<?>> types = new LinkedHashMap<>();
        for (RecordComponent option : type.getRecordComponents()) {
            types.put(DataObjectPropertyName.toDashedForm(option.getName()), option.getType());
        }
        List<String> options = List.copyOf(types.keySet());
        List<OptionProperty> all = OptionProperty.below(environment, prefix, options);
        all.stream()
                .filter(property -> property.option().isEmpty())
                .forEach(property -> warnOfUnknown(property, options));
        this.properties =
                all.stream().filter(property -> !property.option().isEmpty()).toList();
        this.defaults = bind("", List.of());
        // So that a wrong value fails the start, not the first use.
        properties.stream().map(OptionProperty::name).distinct().forEach(name -> bind(name, candidates(name)));
        properties.stream()
                .filter(property -> types.get(property.option()) == Duration.class)
                .flatMap(property -> MissingUnit.warning(property.key(), text(property)).stream())
                .distinct()
                .forEach(log::warn);
    }

    /**
     * Checks the options of each name in the properties, so that a value out of bounds fails the start.
     *
     * @param check throws an {@link InvalidConfigurationException} that names only the option
     * @throws InvalidConfigurationException that names the whole property
     */
    public void check(Consumer<T> check) {
        for (OptionProperty property : properties) {
            List<OptionProperty> candidates = candidates(property.name());
            try {
                check.accept(bind(property.name(), candidates));
            } catch (InvalidConfigurationException e) {
                OptionProperty wrong = candidates.stream()
                        .filter(candidate -> candidate.option().equals(e.property()))
                        .findFirst()
                        .orElseThrow(() -> e);
                String key = prefix + "." + wrong.name() + "." + wrong.option();
                throw new InvalidConfigurationException(
                        key.replaceFirst("^barrel\\.p2p\\.", ""), text(wrong), e.problem(), e);
            }
        }
    }

    /** Whether no name has an option. */
    public boolean isEmpty() {
        return properties.isEmpty();
    }

    /** Whether no name has another option than this one, in its dashed form. */
    public boolean setsOnly(String option) {
        return properties.stream().allMatch(property -> property.option().equals(option));
    }

    /**
     * The options for a name, which counts as used from now on; the defaults of the record for those that are not set.
     *
     * @throws IllegalStateException before the application is ready, if an environment variable turns out to be
     *     ambiguous after it was applied to another name
     */
    public T get(String name) {
        T options = used.get(name);
        if (options != null) {
            return options;
        }
        return properties.stream().anyMatch(property -> property.resembles(name))
                ? firstUse(name, existing.get())
                : defaults;
    }

    private synchronized T firstUse(String name, Collection<String> others) {
        Set<String> names = names(others);
        names.add(name);
        properties.stream().filter(property -> !property.variable()).forEach(property -> names.add(property.name()));
        Map<String, OptionProperty> chosen = new HashMap<>();
        for (OptionProperty property : candidates(name)) {
            if (!chosen.containsKey(property.option()) && (!property.variable() || assign(property, name, names))) {
                chosen.put(property.option(), property);
            }
        }
        T options = bind(name, chosen.values());
        used.put(name, options);
        if (checked) {
            warnOfUnused(others);
        }
        return options;
    }

    private Set<String> names(Collection<String> others) {
        Set<String> names = new TreeSet<>(others);
        names.addAll(used.keySet());
        return names;
    }

    /** The properties that fit a name, highest precedence first. */
    private List<OptionProperty> candidates(String name) {
        return properties.stream()
                .filter(property -> property.fits(name))
                .sorted(Comparator.comparingInt(OptionProperty::precedence)
                        .thenComparing(property -> property.match(name)))
                .toList();
    }

    /** Whether an environment variable applies to a name: only if it spells no other as well. */
    private boolean assign(OptionProperty variable, String name, Set<String> names) {
        Match match = variable.match(name);
        List<String> fitting = names.stream().filter(variable::fits).toList();
        boolean best = fitting.stream()
                .allMatch(other -> other.equals(name) || variable.match(other).compareTo(match) > 0);
        String earlier = applied.get(variable);
        if (earlier != null && !earlier.equals(name) && variable.match(earlier).compareTo(match) >= 0) {
            String problem = ambiguity(variable, fitting, "was applied to '" + earlier + "', which was used first");
            if (!ready) {
                throw new IllegalStateException("The environment variable " + variable.key() + " " + problem);
            }
            applied.remove(variable);
            used.replace(
                    earlier,
                    bind(
                            earlier,
                            candidates(earlier).stream()
                                    .filter(other -> !other.variable() || earlier.equals(applied.get(other)))
                                    .toList()));
            warnOfAmbiguous(variable, problem);
        } else if (!best) {
            warnOfAmbiguous(variable, ambiguity(variable, fitting, "is not applied to '" + name + "'"));
        }
        if (best) {
            applied.put(variable, name);
        }
        return best;
    }

    private String ambiguity(OptionProperty variable, List<String> names, String outcome) {
        return LogSafeText.of(
                "fits more than one %s, %s, and %s. Set %s in a file, an argument or SPRING_APPLICATION_JSON instead"
                        .formatted(kind, names, outcome, key("<name>", variable)));
    }

    private String key(String name, OptionProperty property) {
        return prefix + "[" + name + "]." + property.option();
    }

    /** Binds the first property of each option. An empty value counts as not set. */
    private T bind(String name, Collection<OptionProperty> from) {
        ConfigurationPropertyName root = ConfigurationPropertyName.adapt(prefix + "[" + name + "]", '.');
        ConfigurationPropertySource source = key -> from.stream()
                .filter(property -> root.append(property.option()).equals(key))
                .findFirst()
                .filter(property -> !text(property).isBlank())
                .map(property -> new ConfigurationProperty(key, property.value(), property.origin()))
                .orElse(null);
        return new Binder(List.of(source), placeholders).bindOrCreate(root, Bindable.of(type), null);
    }

    private String text(OptionProperty property) {
        return String.valueOf(placeholders.resolvePlaceholders(property.value()));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the task only logs
    public void onApplicationEvent(ApplicationReadyEvent event) {
        unknown.forEach(problem -> IgnoredConfiguration.report(event.getApplicationContext(), problem));
        if (!ready && !isEmpty()) {
            scheduler.schedule(
                    () -> {
                        if (event.getApplicationContext().isActive()) {
                            warnOfUnused(existing.get());
                        }
                    },
                    FIRST_USE.toMillis());
        }
        ready = true;
    }

    @Override
    public void destroy() {
        scheduler.stop();
    }

    /** One warning per name in the properties that nothing has, and one more if the spelling becomes known later. */
    synchronized void warnOfUnused(Collection<String> others) {
        checked = true;
        Set<String> names = names(others);
        for (OptionProperty property : properties) {
            if (names.stream().anyMatch(property::fits)) {
                continue;
            }
            Optional<String> similar =
                    names.stream().filter(property::resembles).min(Comparator.comparingInt(property::distance));
            if (warned.add((similar.isPresent() ? "misspelled " : "unused ") + property.name())) {
                log.atWarn()
                        .log(
                                "{} has no effect so far: no {} with that name is in use. {} ({})",
                                LogSafeText.of(property.key()),
                                kind,
                                similar.map(name -> LogSafeText.of(
                                                "If '" + name + "' is meant, write " + key(name, property)))
                                        .orElse("It applies if one is used later; otherwise write "
                                                + key("<name>", property) + " with the name as in the code"),
                                property.origin());
            }
        }
    }

    private void warnOfUnknown(OptionProperty property, List<String> options) {
        // YAML makes an empty value of a name without options. In a properties file a colon ends the key.
        if (!text(property).isBlank() && warned.add("unknown " + property.key())) {
            String fix = "End it with one of " + options + ", or remove it.";
            unknown.add(ProblemCode.CONFIGURATION_IGNORED
                    .warning(property.key(), "It names no option of a " + kind + ".", fix)
                    .alreadyLogged());
            log.atWarn()
                    .log(
                            "{} has no effect: it does not end with an option of a {}, which are {}{} ({})",
                            LogSafeText.of(property.key()),
                            kind,
                            String.join(", ", options),
                            property.value().toString().contains("=")
                                    ? ". In a .properties file, write a colon in a name as \\:"
                                    : "",
                            property.origin());
        }
    }

    private void warnOfAmbiguous(OptionProperty variable, String problem) {
        if (warned.add("ambiguous " + variable.key())) {
            log.atWarn().log("The environment variable {} {}", LogSafeText.of(variable.key()), problem);
        }
    }
}
