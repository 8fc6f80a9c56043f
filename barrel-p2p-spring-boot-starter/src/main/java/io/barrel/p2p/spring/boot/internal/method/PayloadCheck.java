package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.spring.boot.internal.support.JsonFailures;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Decides by the shape of a class whether it survives JSON. A class that loses state is refused. One that Jackson may
 * be unable to read is reported, in a problem whose texts contain no values.
 *
 * <p>Any thread but the loop may call it, and what it has learned about classes is in concurrent maps.
 */
public final class PayloadCheck {

    static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.method.PayloadCheck");

    /** How many types of a declaration are looked at. Generic types can nest without end. */
    static final int MAX_TYPES = 1000;

    private final JacksonPayloadConverter converter;
    private final JsonMapper mapper;
    private final BeanFactory beans;
    private final ApplicationClasses ofApplication;
    private final SingletonSupplier<JsonMapper> allFields;
    private final SingletonSupplier<JsonMapper> refusing;
    private final Map<Type, JsonShape> shapes = new ConcurrentHashMap<>();
    private final Set<List<Object>> accepted = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> sliced = ConcurrentHashMap.newKeySet();

    PayloadCheck(JacksonPayloadConverter converter, JsonMapper mapper, BeanFactory beans) {
        this.converter = converter;
        this.mapper = mapper;
        this.beans = beans;
        this.allFields = SingletonSupplier.of(() -> mapper.rebuild()
                .changeDefaultVisibility(visibility -> visibility.withFieldVisibility(Visibility.ANY))
                .build());
        this.ofApplication = new ApplicationClasses(beans);
        this.refusing = SingletonSupplier.of(() -> LostFields.refusedBy(mapper, this::shape, ofApplication));
    }

    /** The application's mapper, except that it refuses to write a class that loses state. */
    JsonMapper refusingMapper() {
        return refusing.obtain();
    }

    /**
     * Checks a type in the signature of a method.
     *
     * @param owner the method, as the beginning of a sentence
     * @param received whether this node receives such payloads, or else sends them
     * @throws InvalidMethodException if the type loses state
     */
    public void require(String owner, Type type, boolean received) {
        refusalOfType(type, received).ifPresent(reason -> {
            String[] text = reason.split("\\. ", 2);
            throw new InvalidMethodException(
                    owner + " declares a payload that does not survive serialization: " + text[0], text[1] + ".", null);
        });
    }

    /** As {@link #require}, but returns the cause and the fix. */
    public Optional<String> refusalOfType(Type type, boolean received) {
        List<Object> key = List.of(type, received);
        if (accepted.contains(key)) {
            return Optional.empty();
        }
        Optional<String> refusal = inspect(DeclaredTypes.withoutWildcards(type), received);
        if (refusal.isEmpty()) {
            accepted.add(key);
        }
        return refusal;
    }

    private Optional<String> inspect(Type type, boolean received) {
        try {
            Optional<String> refusal = LostFields.find(refusingMapper(), mapper.constructType(type));
            if (refusal.isPresent()) {
                return refusal;
            }
        } catch (RuntimeException | LinkageError e) {
            logger.debug("The type {} is checked only when it is written", type, e);
        }
        List<JsonShape> all = shapes(type).toList();
        for (JsonShape shape : all) {
            List<Field> lost = shape.unrestored.stream().filter(this::isOwn).toList();
            if (received && !lost.isEmpty()) {
                return Optional.of(shape.loses(lost));
            }
        }
        all.forEach(shape -> reportDoubts(shape, received));
        return Optional.empty();
    }

    private void reportDoubts(JsonShape shape, boolean received) {
        List<Field> foreign = shape.lost(received).stream()
                .filter(field -> shape.plainlyState.contains(field) && !isOwn(field))
                .toList();
        if (shape.unreadable != null) {
            report(shape.raw, shape.unreadable, received);
        } else if (!foreign.isEmpty()) {
            report(shape.raw, shape.loses(foreign), true);
        } else if (received && !shape.uncertain.isEmpty()) {
            report(shape.raw, JsonFailures.doesNotRestore(shape.raw, shape.uncertain), true);
        }
    }

    private boolean isOwn(Field field) {
        return ofApplication.test(field.getDeclaringClass());
    }

    /** The cause and the fix if nothing of a value would be stored, even if its class is that of a library. */
    public Optional<String> refusalOfStored(Object value) {
        JsonShape shape = shape(value.getClass());
        return shape.writtenEmpty ? Optional.of(shape.loses(shape.lost(true))) : Optional.empty();
    }

    /** As {@link #refusalOfStored}, but also refuses a value that the type of its map cannot read. */
    public Optional<String> refusalOfEntry(Object value, ByteBuffer json, Type type) {
        try {
            Object copy = converter.convert(json, type);
            if (copy == null) {
                return Optional.of(JsonFailures.notAnEntry(value.getClass(), type));
            }
            reportIfSliced(value, copy);
            return refusalOfStored(value);
        } catch (JacksonException e) {
            return Optional.of(JsonFailures.explain(e).orElse(JsonFailures.notAnEntry(value.getClass(), type)));
        }
    }

    /** Reports a value, or an element of a collection, that is read as a superclass with fewer fields. */
    public void reportIfSliced(@Nullable Object value, @Nullable Object copy) {
        if (value instanceof Map<?, ?> sent && copy instanceof Map<?, ?> read) {
            reportIfSliced(sent.values(), read.values());
        } else if (value instanceof Collection<?> sent && copy instanceof Collection<?> read) {
            Iterator<?> copies = read.iterator();
            sent.forEach(element -> reportIfSliced(element, copies.hasNext() ? copies.next() : null));
        } else if (value != null && copy != null) {
            reportIfReadAs(value, copy.getClass());
        }
    }

    /** Reports a value that is written for a superclass, if that is read without type information. */
    void reportIfDeclaredAs(Object value, Class<?> declared) {
        if (declared.isInstance(value) && shape(declared).slices) {
            reportIfReadAs(value, declared);
        }
    }

    /** Reports a value that loses fields as the given class, once for its own class. */
    private void reportIfReadAs(Object value, Class<?> read) {
        if (value.getClass() != read
                && read.isInstance(value)
                && !sliced.contains(value.getClass())
                && sliced.add(value.getClass())
                && shape(value.getClass()).hasFieldsBeyond(shape(read))) {
            report(value.getClass(), JsonFailures.losesSubclass(value.getClass(), read), true);
        }
    }

    /**
     * Raises the problem of a type that cannot be read.
     *
     * @param reason the cause, a full stop, and the fix
     * @param warning false for advice: a sender's class that cannot be read is harmless if receivers declare another
     */
    private void report(Class<?> type, String reason, boolean warning) {
        String[] text = reason.split("\\. ", 2);
        String cause = "A payload does not survive serialization: " + text[0] + ".";
        if (warning) {
            Problem problem = ProblemCode.PAYLOAD_NOT_SERIALIZABLE.warning(type.getTypeName(), cause, text[1] + ".");
            problems().forEach(problems -> problems.raise(problem));
        } else {
            advise(type, cause, text[1] + ", unless the receivers declare another class.");
        }
    }

    /** Names a class that cannot arrive, as advice, which replaces no warning. The cause and the fix are sentences. */
    public void advise(Class<?> type, String cause, String fix) {
        String name = type.getTypeName();
        Problem advice = ProblemCode.PAYLOAD_NOT_SERIALIZABLE.advice(name, cause, fix);
        problems()
                .filter(problems -> problems.snapshot().stream().noneMatch(known -> name.equals(known.subject())))
                .forEach(problems -> problems.raise(advice));
    }

    private Stream<Problems> problems() {
        return beans.getBeanProvider(BarrelP2p.class).stream().map(BarrelP2p::problems);
    }

    private JsonShape shape(Type type) {
        // Not computeIfAbsent, which would hold a lock while Jackson initializes the application's classes.
        JsonShape shape = shapes.get(type);
        if (shape == null) {
            shape = new JsonShape(mapper.constructType(type), mapper, allFields);
            shapes.put(type, shape);
        }
        return shape;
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
}
