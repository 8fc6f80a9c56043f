package io.barrel.p2p.spring.boot.internal.method;

import static io.barrel.p2p.spring.boot.internal.method.PayloadComparison.UNTYPED;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.spring.boot.internal.method.JsonShape.StateField;
import io.barrel.p2p.spring.boot.internal.method.PayloadDifference.Change;
import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import io.barrel.p2p.spring.boot.internal.support.JsonFailures;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.ClassUtil;

/**
 * Reads payloads back, for all features, and reports each {@linkplain PayloadComparison difference}. An error of
 * the check is logged and fails no call.
 *
 * <p>Any thread but the loop may call it, and what it has learned about classes is in concurrent maps.
 */
public final class PayloadCheck {

    static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.method.PayloadCheck");

    /** How many types of a declaration are looked at. Generic types can nest without end. */
    private static final int MAX_TYPES = 1000;

    private static final int FIRST_SAMPLES = 32;

    /**
     * One in this many messages is compared. A prime, so that samples do not keep step with messages that alternate.
     */
    private static final int SAMPLE_INTERVAL = 101;

    /** How many levels of a message, and how many elements of each container, are searched for a new class. */
    private static final int PEEK = 4;

    private static final long CLOCK_TICK_NANOS = 1_000_000;
    private static final Pattern EMPTY_OBJECT = Pattern.compile("\\{\\s*}");

    private final JacksonPayloadConverter converter;
    private final PayloadProblems problems;
    private final JsonMapper mapper;
    private final SingletonSupplier<JsonMapper> allFields;
    private final Map<Type, JsonShape> shapes = new ConcurrentHashMap<>();
    private final Set<List<Object>> declared = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> receivedClasses = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, AtomicLong> sent = new ConcurrentHashMap<>();
    private final Set<Class<?>> seen = ConcurrentHashMap.newKeySet();

    /** For each class of which a fully populated object has survived JSON, whether all its objects will. */
    private final Map<Class<?>, Boolean> sound = new ConcurrentHashMap<>();

    PayloadCheck(JacksonPayloadConverter converter, JsonMapper mapper, BeanFactory beans) {
        this.converter = converter;
        this.problems = new PayloadProblems(beans);
        this.mapper = mapper;
        this.allFields = SingletonSupplier.of(() -> mapper.rebuild()
                .changeDefaultVisibility(visibility -> visibility.withFieldVisibility(Visibility.ANY))
                .build());
    }

    /** Reports what a declared type shows without a value. This node receives such payloads, or else sends them. */
    public void declared(Type type, boolean received) {
        if (declared.add(List.of(type, received))) {
            if (received) {
                shapes(type)
                        .filter(shape -> !ClassUtil.isJDKClass(shape.raw))
                        .forEach(shape -> receivedClasses.add(shape.raw));
            }
            shapes(DeclaredTypes.withoutWildcards(type)).forEach(shape -> {
                Stream.ofNullable(shape.unreadable).forEach(reason -> problems.report(shape.raw, reason, received));
                // A final field may be a constant, such as a logger.
                problems.lost(
                        shape.raw,
                        true,
                        shape.fields.values().stream()
                                .filter(state -> shape.writtenEmpty
                                        && !Modifier.isFinal(state.field().getModifiers()))
                                .toList());
            });
        }
    }

    /** Names a class that cannot arrive, as advice. The cause and the fix are sentences. */
    public void advise(Class<?> type, String cause, String fix) {
        problems.advise(type, cause, fix);
    }

    /** Whether a payload is known to arrive whole as a type, without a look at it. */
    boolean isSound(Object payload, Type type) {
        return payload.getClass() == type && sound.getOrDefault(payload.getClass(), false);
    }

    /**
     * Compares a sample of messages.
     *
     * @param declared null if the receiver's type is unknown, so that the payload is read as its own class
     */
    void sending(Object payload, ByteBuffer json, @Nullable Type declared) {
        Type type = declared == null ? payload.getClass() : declared;
        if (!isVerbatim(payload) && !isSound(payload, type) && attempt(() -> isSampled(payload), false)) {
            compare(payload, type, read(json, type), declared == null);
        }
    }

    private boolean isSampled(Object payload) {
        long count = sent.computeIfAbsent(payload.getClass(), any -> new AtomicLong())
                .incrementAndGet();
        return hasNewClass(payload, PEEK) || count <= FIRST_SAMPLES || count % SAMPLE_INTERVAL == 0;
    }

    /** The class of a list or an envelope says nothing about its content, so this looks at the first parts. */
    private boolean hasNewClass(@Nullable Object value, int depth) {
        Object part = PayloadComparison.unwrap(value);
        if (part == null || depth < 0 || PayloadComparison.mayBeLazy(part)) {
            return false;
        }
        Stream<?> children = PayloadComparison.isContainer(part)
                ? PayloadComparison.elements(part, PEEK).stream()
                : shape(part.getClass()).fields.values().stream()
                        .filter(StateField::transferred)
                        .map(state -> ReflectionUtils.getField(state.field(), part));
        return seen.add(part.getClass()) || children.anyMatch(child -> hasNewClass(child, depth - 1));
    }

    /**
     * Compares the payload of a reminder. Returns the cause and the fix if it loses state and is written as
     * <code>{}</code>. Other losses only warn, because a lost field cannot be told from a memoized one.
     *
     * @param listener null if this application has none, so that the payload is read as its own class
     * @throws PayloadException if the listener cannot read it
     */
    public Optional<String> refusalOfReminder(Object payload, ByteBuffer json, @Nullable ConvertedPayload listener)
            throws PayloadException {
        Type type = listener == null ? payload.getClass() : listener.type();
        if (isSound(payload, type)) {
            return Optional.empty();
        }
        awaitClockTick(payload);
        Object copy = isVerbatim(payload) ? UNTYPED : read(json, type);
        Optional<String> refusal =
                compare(payload, type, copy, listener == null).filter(loss -> isWrittenEmpty(payload, json));
        boolean hasCopy = copy != null && copy != UNTYPED;
        // A copy from the listener's own converter proves that the listener can read the payload.
        if (refusal.isEmpty() && listener != null && !(hasCopy && converter.equals(listener.converter()))) {
            listener.of(json.asReadOnlyBuffer());
        }
        return refusal;
    }

    /** As {@link #refusalOfReminder}, but also refuses a value that the type cannot read. Each value is read. */
    public Optional<String> refusalOfEntry(Object value, ByteBuffer json, Type type) {
        awaitClockTick(value);
        try {
            Object copy;
            DatabindException unknownValue = null;
            try {
                copy = converter.convertStrictly(json, type);
            } catch (DatabindException e) {
                // The ordinary read leaves out unknown subtypes, which are meant to come from another release.
                copy = converter.convert(json, type);
                unknownValue = e;
            }
            if (copy == null) {
                return Optional.of(JsonFailures.notAnEntry(value.getClass(), type));
            }
            Optional<String> loss = compare(value, type, copy, false);
            if (loss.isPresent() && unknownValue != null) {
                throw unknownValue;
            }
            return loss.filter(any -> isWrittenEmpty(value, json));
        } catch (JacksonException e) {
            return Optional.of(JsonFailures.explain(e).orElse(JsonFailures.notAnEntry(value.getClass(), type)));
        }
    }

    /** A field that the clock initializes must differ in every call, or a refusal would be a matter of chance. */
    private void awaitClockTick(Object value) {
        long start = System.nanoTime();
        while (shape(value.getClass()).writtenEmpty && System.nanoTime() - start < CLOCK_TICK_NANOS) {
            LockSupport.parkNanos(CLOCK_TICK_NANOS);
        }
    }

    private static boolean isVerbatim(Object payload) {
        return payload instanceof String || payload instanceof byte[] || payload instanceof ByteBuffer;
    }

    /** A class with properties does not count, even if {@code @JsonInclude} leaves out all those of one object. */
    private boolean isWrittenEmpty(Object value, ByteBuffer json) {
        return shape(value.getClass()).writtenEmpty
                && EMPTY_OBJECT
                        .matcher(StandardCharsets.UTF_8.decode(json.duplicate()))
                        .matches();
    }

    /** Reports all differences, and returns the report of the first loss. */
    private Optional<String> compare(Object payload, Type type, @Nullable Object copy, boolean asOwnClass) {
        if (isVerbatim(payload) || isSound(payload, type)) {
            return Optional.empty();
        }
        return attempt(
                () -> {
                    PayloadComparison comparison = new PayloadComparison(this);
                    var differences = comparison.compare(payload, copy, null, 0);
                    if (differences.isEmpty() && comparison.complete && payload.getClass() == type) {
                        sound.computeIfAbsent(
                                payload.getClass(), root -> shapes(root).allMatch(shape -> shape.uniform));
                    }
                    return report(type, asOwnClass ? forUnknownReceiver(payload, differences) : differences);
                },
                Optional.empty());
    }

    private Optional<String> report(Type payload, List<PayloadDifference> differences) {
        Map<Type, List<@Nullable StateField>> lost = new LinkedHashMap<>();
        for (PayloadDifference difference : differences) {
            StateField field = difference.field();
            Type owner = field == null ? payload : field.owner();
            Change change = difference.change();
            if (change == null) {
                lost.computeIfAbsent(owner, any -> new ArrayList<>()).add(field);
            } else {
                problems.changed(owner, field, change);
            }
        }
        List<String> reasons = new ArrayList<>();
        lost.forEach((owner, fields) -> reasons.add(problems.lost(owner, shape(owner).writtenEmpty, fields)));
        return reasons.stream().findFirst();
    }

    /**
     * Turns the loss of a field that is written to JSON into advice, unless this application itself reads the object's
     * class: an unknown receiver may declare a class that reads the field.
     */
    List<PayloadDifference> forUnknownReceiver(Object sent, List<PayloadDifference> differences) {
        if (differences.isEmpty() || isReceived(sent.getClass())) {
            return differences;
        }
        return differences.stream()
                .map(each -> {
                    StateField field = each.field();
                    return each.isLoss() && field != null && field.written() && !isReceived(field.owner())
                            ? new PayloadDifference(field, Change.OWN_CLASS)
                            : each;
                })
                .toList();
    }

    private boolean isReceived(Class<?> type) {
        return receivedClasses.stream().anyMatch(received -> received.isAssignableFrom(type));
    }

    private @Nullable Object read(ByteBuffer json, Type type) {
        return ErasedTypes.isErased(type) ? UNTYPED : attempt(() -> converter.convert(json, type), UNTYPED);
    }

    /** Returns {@link PayloadComparison#UNTYPED} if the class cannot be read. */
    Object copyAsOwnClass(Object part) {
        Class<?> type = part.getClass();
        declared(type, false);
        return attempt(() -> Objects.requireNonNull(converter.convert(converter.write(part, type), type)), UNTYPED);
    }

    /** Normalized and without quotes, so that a number is equal to the key of a map that it has become. */
    String json(Object value) {
        return JsonMapper.shared()
                .readTree(mapper.writeValueAsString(value))
                .toString()
                .replace("\"", "");
    }

    /** Whether the application's mapper writes a value differently than Jackson does by default. */
    boolean hasOwnFormat(Object value) {
        return attempt(
                () -> !mapper.writeValueAsString(value)
                        .equals(JsonMapper.shared().writeValueAsString(value)),
                true);
    }

    JsonShape shape(Type type) {
        // A comparison asks for each object, and computeIfAbsent may lock even if the key is present.
        JsonShape known = shapes.get(type);
        return known != null
                ? known
                : shapes.computeIfAbsent(type, key -> new JsonShape(mapper.constructType(key), mapper, allFields));
    }

    /** The shapes of a type and of the types nested in it. */
    private Stream<JsonShape> shapes(Type root) {
        List<Type> types = new ArrayList<>(List.of(root));
        for (int i = 0; i < types.size() && i < MAX_TYPES; i++) {
            shape(types.get(i)).nested.stream()
                    .filter(type -> !types.contains(type))
                    .forEach(types::add);
        }
        return types.stream().map(this::shape);
    }

    private static <T extends @Nullable Object> T attempt(Supplier<T> step, T fallback) {
        return ApplicationCode.call(step::get, failure -> {
            logger.debug("A payload is not compared completely", ConversionFailures.redact(failure));
            return fallback;
        });
    }
}
