package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.client.gossip.Topics;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.BeanMethod;
import io.barrel.p2p.spring.boot.internal.method.MethodArguments;
import io.barrel.p2p.spring.boot.internal.method.MethodRegistrar;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** Subscribes the {@link P2pListener} methods of all beans. */
public final class P2pListenerRegistrar extends MethodRegistrar<P2pListener> {

    private static final String TOPIC_REMEDY =
            "Give @P2pListener a topic, such as @P2pListener(\"prices\") or @P2pListener(\"${app.topic}\").";

    private final Supplier<Gossip> gossip;
    private final Supplier<Optional<FailureReporter>> failures;
    private final Supplier<@Nullable PayloadConverter> converter;
    private final List<Listener> listeners = new ArrayList<>();

    /**
     * Creates a registrar.
     *
     * @param beans the beans whose methods are searched
     * @param gossip resolved only if there is a listener
     * @param failures takes the broadcasts that a method cannot accept; empty without a node
     * @param converter converts payloads to parameters; null if there is none
     * @param phase when to subscribe: before the phase of the node
     */
    public P2pListenerRegistrar(
            ConfigurableListableBeanFactory beans,
            Supplier<Gossip> gossip,
            Supplier<Optional<FailureReporter>> failures,
            Supplier<@Nullable PayloadConverter> converter,
            int phase) {
        super(beans, P2pListener.class, phase);
        this.gossip = gossip;
        this.failures = failures;
        this.converter = converter;
    }

    @Override
    protected void found(Map<AnnotatedMethod, P2pListener> methods) {
        MethodArguments<Broadcast> arguments = new MethodArguments<>(
                Broadcast.class, Broadcast::origin, Broadcast::payload, Broadcast::context, converter);
        Map<String, List<BeanMethod<Lagged>>> laggedByTopic = new LinkedHashMap<>();
        Map<AnnotatedMethod, String> unmatchedLagged = new LinkedHashMap<>();
        methods.forEach((method, annotation) -> {
            requireVoid(method);
            if (method.parameterTypes().equals(List.of(Lagged.class))) {
                String topic = topic(method, annotation);
                laggedByTopic
                        .computeIfAbsent(topic, key -> new ArrayList<>())
                        .add(method.bind(List.of(lagged -> lagged)));
                unmatchedLagged.put(method, topic);
            }
        });
        methods.forEach((method, annotation) -> {
            List<Type> types = method.parameterTypes();
            if (!types.equals(List.of(Lagged.class))) {
                requireNoneOfLagged(method, types);
                String topic = topic(method, annotation);
                BeanMethod<Broadcast> bound = method.bind(arguments.of(method));
                listeners.add(new Listener(
                        topic, new ListenerMethod(bound, laggedByTopic.getOrDefault(topic, List.of()), failures)));
                unmatchedLagged.values().removeIf(topic::equals);
            }
        });
        unmatchedLagged.forEach((method, topic) -> {
            throw method.invalid(
                    "takes Lagged for the topic '" + topic + "', but the bean has no listener to its broadcasts",
                    "Move it to the bean whose @P2pListener method takes the broadcasts of that topic.");
        });
    }

    private static void requireVoid(AnnotatedMethod method) {
        if (method.returnType() != void.class) {
            throw method.invalid("returns a value, which a listener cannot do", "Change its return type to void.");
        }
    }

    private static void requireNoneOfLagged(AnnotatedMethod method, List<Type> types) {
        if (types.contains(Lagged.class)) {
            throw method.invalid(
                    "takes Lagged together with another parameter",
                    "Write a separate method whose only parameter is Lagged.");
        }
    }

    private static String topic(AnnotatedMethod method, P2pListener annotation) {
        return method.resolveDestination("topic", annotation.topic(), Topics::requireUserTopic, TOPIC_REMEDY);
    }

    @Override
    protected void registerAll() {
        for (Listener listener : listeners) {
            register(listener.method().name(), () -> gossip.get().subscribe(listener.topic(), listener.method()));
        }
    }

    @Override
    protected P2pListenerRegistrar of(ConfigurableApplicationContext child) {
        return new P2pListenerRegistrar(child.getBeanFactory(), gossip, failures, converter, getPhase());
    }

    private record Listener(String topic, ListenerMethod method) {}
}
