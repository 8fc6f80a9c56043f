package io.barrel.p2p.spring.boot.map;

import java.lang.reflect.InaccessibleObjectException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Spring Boot binds into the map or collection that a bean has, and empties a collection first, while other threads may
 * read it. When a live property changes, it gets a copy instead, which the setter then publishes.
 */
final class CopyOnWriteBinding implements ConfigurationPropertiesBindHandlerAdvisor {

    private static final ThreadLocal<Boolean> live = new ThreadLocal<>();

    /** Runs a binding during which this thread binds into copies of maps and collections. */
    static void during(Runnable binding) {
        live.set(true);
        try {
            binding.run();
        } finally {
            live.remove();
        }
    }

    @Override
    public BindHandler apply(BindHandler parent) {
        return live.get() == null ? parent : new Copies(parent);
    }

    /** A copy of the same class; the object itself if it is no map or collection, is thread-safe, or not copyable. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the copy gets the elements of the original
    static Object copy(Object original) {
        if (original instanceof ConcurrentMap) {
            return original;
        }
        if (original instanceof EnumMap map) {
            return map.clone();
        }
        if (original.getClass() == TreeMap.class) {
            return new TreeMap((SortedMap) original);
        }
        if (original.getClass() == TreeSet.class) {
            return new TreeSet((SortedSet) original);
        }
        if (original instanceof Map map && empty(original) instanceof Map copy) {
            copy.clear();
            copy.putAll(map);
            return copy;
        }
        if (original instanceof Collection elements && empty(original) instanceof Collection copy) {
            copy.clear();
            copy.addAll(elements);
            return copy;
        }
        return original;
    }

    private static @Nullable Object empty(Object original) {
        try {
            return BeanUtils.instantiateClass(original.getClass().getConstructor());
        } catch (NoSuchMethodException | BeanInstantiationException | InaccessibleObjectException e) {
            // Such as an unmodifiable or a synchronized view.
            return null;
        }
    }

    private static final class Copies extends AbstractBindHandler {

        private @Nullable Object bean;
        private int prefix;

        Copies(BindHandler parent) {
            super(parent);
        }

        @Override
        @SuppressWarnings("unchecked") // the copy has the class of the value
        public <T> @Nullable Bindable<T> onStart(
                ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
            Supplier<T> value = target.getValue();
            if (value != null && context.getDepth() == 0) {
                bean = value.get();
                prefix = name.getNumberOfElements();
            } else if (value != null && isReplaceable(name)) {
                return super.onStart(
                        name,
                        target.withSuppliedValue(() -> {
                            T present = value.get();
                            return present == null ? null : (T) copy(present);
                        }),
                        context);
            }
            return super.onStart(name, target, context);
        }

        private boolean isReplaceable(ConfigurationPropertyName name) {
            BeanProperty property = bean == null ? null : BeanProperty.at(bean, prefix, name);
            return property != null && property.isContainer() && property.setter() != null;
        }
    }
}
