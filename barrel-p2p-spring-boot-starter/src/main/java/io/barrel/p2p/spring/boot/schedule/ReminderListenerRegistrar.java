package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.spring.boot.internal.lifecycle.ReplicatedStateUser;
import io.barrel.p2p.spring.boot.internal.lifecycle.ScheduledWork;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.BeanMethod;
import io.barrel.p2p.spring.boot.internal.method.ConvertedPayload;
import io.barrel.p2p.spring.boot.internal.method.MethodArguments;
import io.barrel.p2p.spring.boot.internal.method.MethodRegistrar;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Registers the {@link ReminderListener} methods of all beans for their topics. The starting thread fills a concurrent
 * map of them, which any thread that schedules a reminder reads.
 */
final class ReminderListenerRegistrar extends MethodRegistrar<ReminderListener>
        implements ReplicatedStateUser, ScheduledWork {

    /** Starts before the node, whose phase is far greater. */
    private static final int PHASE = 0;

    private static final GroupNames NAMES = new GroupNames("", "a topic", Reminders.MAX_TOPIC);
    private static final String TOPIC_REMEDY = "Name a topic, such as @ReminderListener(\"trial-ends\").";

    private final Supplier<Reminders> reminders;
    private final Supplier<@Nullable PayloadConverter> converter;
    private final Map<String, Handler> methods = new ConcurrentSkipListMap<>();

    private record Handler(
            BeanMethod<Occurrence> method,
            MethodJob job,
            HandlerOptions options,
            @Nullable ConvertedPayload payload) {}

    ReminderListenerRegistrar(
            ConfigurableListableBeanFactory beans,
            Supplier<Reminders> reminders,
            Supplier<@Nullable PayloadConverter> converter) {
        super(beans, ReminderListener.class, PHASE);
        this.reminders = reminders;
        this.converter = converter;
    }

    @Override
    protected void found(Map<AnnotatedMethod, ReminderListener> annotated) {
        MethodArguments<Occurrence> arguments = new MethodArguments<>(
                Occurrence.class,
                occurrence -> {
                    throw new IllegalStateException("a reminder has no sender");
                },
                Occurrence::payload,
                occurrence -> Map.of(),
                converter);
        annotated.forEach((method, annotation) -> {
            String topic = method.resolveDestination("topic", annotation.topic(), NAMES::group, TOPIC_REMEDY);
            ScheduledMethod.requireSimple(method);
            if (method.parameterTypes().contains(NodeId.class)) {
                throw method.invalid("takes a NodeId, but a reminder has no sender", "Remove the parameter.");
            }
            BeanMethod<Occurrence> bound = method.bind(arguments.of(method), annotation.exactlyOnce());
            MethodJob job = MethodJob.of(method, bound, annotation.exactlyOnce(), runs -> runs.limitTopic(topic));
            HandlerOptions options = new TaskAttributes(method).options(annotation);
            Handler other = methods.putIfAbsent(topic, new Handler(bound, job, options, arguments.payloadOf(method)));
            if (other != null) {
                throw method.invalid(
                        "handles the topic '" + topic + "', and so does "
                                + other.method().name(),
                        "Give each its own topic.");
            }
        });
    }

    /** How the listener of a topic reads its payload; empty if there is none, or it takes the payload unconverted. */
    Optional<ConvertedPayload> payloadOf(String topic) {
        return Optional.ofNullable(methods.get(topic)).map(Handler::payload);
    }

    @Override
    public boolean usesState() {
        return !methods.isEmpty();
    }

    @Override
    public List<String> names() {
        return List.copyOf(methods.keySet());
    }

    @Override
    protected void registerAll() {
        methods.forEach((topic, handler) -> register(handler.method().name(), () -> handle(topic, handler)));
    }

    private Subscription handle(String topic, Handler handler) {
        MethodJob job = handler.job();
        job.publishLimit().run();
        HandlerOptions options = handler.options();
        Duration timeout = options.timeout();
        try {
            if (options.concurrency() != Integer.MAX_VALUE || !options.backoff().equals(RetryBackoff.DEFAULT)) {
                return reminders.get().handle(topic, options, job);
            }
            // An application's decorator or aspect may know only these two methods.
            return timeout == null
                    ? reminders.get().handle(topic, job)
                    : reminders.get().handle(topic, timeout, job);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(e.getMessage(), e); // the application already handles that topic
        }
    }

    @Override
    protected ReminderListenerRegistrar of(ConfigurableApplicationContext child) {
        return new ReminderListenerRegistrar(child.getBeanFactory(), reminders, converter);
    }
}
