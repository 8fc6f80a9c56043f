package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapListener;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.spring.boot.internal.lifecycle.ReplicatedStateUser;
import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Makes the entries of the map {@value #MAP} properties of the application. When one changes, the
 * {@link org.springframework.boot.context.properties.ConfigurationProperties} beans that use it are bound again, by
 * Spring Cloud if the application has it. When one is removed, they first get back what they had before. A
 * {@code -maps} thread and the thread that calls {@link #catchUp} apply changes under its monitor, which guards the
 * original values, the refused properties and the binding.
 */
final class LiveProperties implements MapListener<String, String>, ReplicatedStateUser, DisposableBean {

    static final String MAP = "properties";

    private static final Logger log = LoggerFactory.getLogger(LiveProperties.class);

    /** Whether Spring Cloud binds beans again. */
    static final boolean CLOUD = ClassUtils.isPresent(
            "org.springframework.cloud.context.environment.EnvironmentChangeEvent",
            LiveProperties.class.getClassLoader());

    private final ConfigurableApplicationContext context;
    private final LivePropertySource source;
    private final boolean cloud;
    private final Problems problems;
    private final @Nullable ReplicatedMap<String, String> map;
    private final Subscription listening;

    /** By the name of the bean. */
    private final Map<String, OriginalValues> originals = new HashMap<>();

    /** The properties whose entries hold a placeholder or an expression. */
    private final Set<String> refused = new HashSet<>();

    /**
     * Below the environment's variables, above files.
     *
     * @param prefixes of the properties that may come from the map; it is not read if there is none
     */
    LiveProperties(
            ConfigurableApplicationContext context,
            ReplicatedMaps maps,
            Collection<String> prefixes,
            boolean cloud,
            Problems problems) {
        this.context = context;
        this.cloud = cloud;
        this.problems = problems;
        this.source = new LivePropertySource("barrelP2pMap", prefixes);
        if (prefixes.isEmpty()) {
            this.map = null;
            this.listening = () -> {};
            return;
        }
        MutablePropertySources sources = context.getEnvironment().getPropertySources();
        if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
            sources.addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, source);
        } else {
            sources.addFirst(source);
        }
        this.map = maps.map(MAP, MapFormat.TEXT, MapFormat.TEXT);
        this.listening = map.listen(this);
    }

    LivePropertySource source() {
        return source;
    }

    @Override
    public boolean usesState() {
        return map != null;
    }

    /** The listener runs on another thread and may be behind. */
    @Override
    public synchronized void catchUp() {
        if (map != null) {
            Map<String, String> now = map.snapshot();
            now.forEach(this::set);
            Stream.concat(source.getSource().keySet().stream(), refused.stream())
                    .filter(property -> !now.containsKey(property))
                    .toList()
                    .forEach(this::unset);
        }
    }

    /** Prefers the current value, so that a late call does not undo {@link #catchUp}. */
    @Override
    public synchronized void changed(String property, String value) {
        ApplicationCode.multicast(() -> set(property, current(property).orElse(value)));
    }

    @Override
    public synchronized void removed(String property) {
        ApplicationCode.multicast(
                () -> current(property).ifPresentOrElse(value -> set(property, value), () -> unset(property)));
    }

    private Optional<String> current(String property) {
        return map == null ? Optional.empty() : map.get(property);
    }

    private void set(String property, String value) {
        if (!source.accepts(property)) {
            return;
        }
        if (value.contains("${") || value.contains("#{")) {
            refuse(property);
        } else if (refused.remove(property) || !value.equals(source.getProperty(property))) {
            problems.clear(ProblemCode.CONFIGURATION_IGNORED, property);
            // First, so that a lazy bean is created without the value.
            forEachBean(property, (bean, instance) -> originals(bean).remember(instance, name(property)));
            source.getSource().put(property, value);
            rebind(property);
        }
    }

    /** Spring would replace a placeholder with any other property, and run an expression. An escape is not reliable. */
    private void refuse(String property) {
        refused.add(property);
        problems.raise(problem(
                property,
                "Its value in the map " + MAP + " is not applied, because it contains ${ or #{.",
                "Write the text out without a placeholder or an expression, or remove the entry."));
    }

    /** The problem of a property, which names the map, so that the console shows it there. */
    static Problem problem(String property, String cause, String fix) {
        return ProblemCode.CONFIGURATION_IGNORED.warning(property, cause, fix).withKeys(Map.of("map", MAP));
    }

    private void unset(String property) {
        if (refused.remove(property)) {
            problems.clear(ProblemCode.CONFIGURATION_IGNORED, property);
        }
        if (source.getSource().remove(property) != null) {
            problems.clear(ProblemCode.CONFIGURATION_IGNORED, property);
            List<ConfigurationPropertyName> remaining = source.getSource().keySet().stream()
                    .map(LiveProperties::name)
                    .toList();
            forEachBean(property, (bean, instance) -> originals(bean).restore(instance, name(property), remaining));
            rebind(property);
        }
    }

    private OriginalValues originals(ConfigurationPropertiesBean bean) {
        return originals.computeIfAbsent(
                bean.getName(), key -> new OriginalValues(prefix(bean).getNumberOfElements()));
    }

    private void rebind(String property) {
        CopyOnWriteBinding.during(() -> {
            if (cloud) {
                attempt(property, () -> Cloud.publish(context, property));
            } else {
                forEachBean(
                        property,
                        (bean, instance) -> context.getBean(ConfigurationPropertiesBindingPostProcessor.class)
                                .postProcessBeforeInitialization(instance, bean.getName()));
            }
        });
    }

    /** The beans with setters that a property belongs to. One that refuses the value must not keep others from it. */
    private void forEachBean(String property, BiConsumer<ConfigurationPropertiesBean, Object> action) {
        List<ConfigurationPropertiesBean> beans = new ArrayList<>();
        attempt(
                property,
                () -> beans.addAll(ConfigurationPropertiesBean.getAll(context).values()));
        for (ConfigurationPropertiesBean bean : beans) {
            attempt(property, () -> {
                Object instance = bean.getInstance();
                if (instance != null
                        && bean.asBindTarget().getBindMethod() != BindMethod.VALUE_OBJECT
                        && prefix(bean).isAncestorOf(name(property))) {
                    action.accept(bean, instance);
                }
            });
        }
    }

    private static ConfigurationPropertyName prefix(ConfigurationPropertiesBean bean) {
        return ConfigurationPropertyName.of(bean.getAnnotation().prefix());
    }

    private static ConfigurationPropertyName name(String property) {
        return ConfigurationPropertyName.adapt(property, '.');
    }

    private void attempt(String property, ApplicationCode.Action binding) {
        ApplicationCode.run(binding, e -> {
            log.atError()
                    .setCause(ConversionFailures.redact(e))
                    .addKeyValue("property", property)
                    .log("The new value of {} cannot be used", property);
            String fix = "Correct or remove it in the map " + MAP + ".";
            problems.raise(
                    problem(property, "A bean refuses its new value.", fix).alreadyLogged());
        });
    }

    @Override
    public void destroy() {
        listening.close();
    }

    /** Apart, because its classes may be missing. */
    private static final class Cloud {

        static void publish(ConfigurableApplicationContext context, String property) {
            context.publishEvent(new EnvironmentChangeEvent(context, Set.of(property)));
        }
    }
}
