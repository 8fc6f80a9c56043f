package io.barrel.p2p.spring.boot.service;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates an exception from the data that another node sent, with the constructor or {@link JsonCreator} method that
 * uses most of it. A parameter gets the property or inherited value of the same name, the message, or the cause. The
 * last resort is {@link MessageConstructors}. The result must have the {@link InheritedState} of the original.
 */
final class ExceptionFactory {

    private static final Logger logger = LoggerFactory.getLogger(P2pClients.class);
    private static final ByteBuffer NULL = ByteBuffer.wrap("null".getBytes(StandardCharsets.US_ASCII));

    /** The names of parameters, which the JDK's classes lack, by the package and the types of a constructor. */
    private static final Map<List<?>, List<String>> JDK_PARAMETERS = Map.of(
            List.of("java.sql", List.of(String.class, String.class, int.class)),
            List.of("message", "sqlState", "errorCode"),
            List.of("java.nio.file", List.of(String.class, String.class, String.class)),
            List.of("file", "otherFile", "reason"));

    private final Class<?> type;
    private final JacksonPayloadConverter values;
    private final Map<String, ExceptionProperty> properties = new LinkedHashMap<>();

    ExceptionFactory(Class<?> type, JacksonPayloadConverter values) {
        this.type = type;
        this.values = values;
        ExceptionProperty.of(type).forEach(property -> properties.putIfAbsent(property.name(), property));
    }

    /**
     * A candidate for creating the exception.
     *
     * @param arguments the values of its parameters
     * @param sentCount how many of them were sent
     * @param guessed whether a parameter gets the message only because no property fits
     */
    private record Candidate(Executable creator, List<@Nullable Object> arguments, int sentCount, boolean guessed) {}

    /** Creates the exception. If it has no cause, this is the failure of the call. Null if it cannot be created. */
    @Nullable
    Throwable create(ExceptionEnvelope envelope, Throwable cause) {
        return creators()
                .flatMap(creator -> Stream.of(Map.<String, String>of(), envelope.inherited())
                        .distinct()
                        .map(inherited -> candidateFor(creator, envelope, inherited, cause)))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingInt(Candidate::sentCount).reversed())
                .flatMap(candidate -> Stream.ofNullable(create(candidate, envelope, cause)))
                .findFirst()
                .orElseGet(() -> envelope.inheritedState() ? null : createFromMessage(envelope, cause));
    }

    private @Nullable Throwable createFromMessage(ExceptionEnvelope envelope, Throwable cause) {
        return MessageConstructors.of(type)
                .map(creator -> new Candidate(creator, Collections.singletonList(envelope.message()), 1, true))
                .map(candidate -> create(candidate, envelope, cause))
                .orElse(null);
    }

    /** Whether a creator fits, though it may yet build another message or state. No code of the class runs. */
    boolean canCreate() {
        return (MessageConstructors.exists(type) && !InheritedState.existsIn(type))
                || creators().anyMatch(this::fits);
    }

    /** Says which constructor lets callers create the class. */
    String advice() {
        List<String> parameters = new ArrayList<>(List.of("String message"));
        if (SQLException.class.isAssignableFrom(type)) {
            parameters.addAll(List.of("String sqlState", "int errorCode"));
        }
        properties.forEach(
                (name, property) -> parameters.add(property.field().getType().getSimpleName() + " " + name));
        return ServiceContract.isLibraryType(type)
                ? "Throw an exception of your own instead."
                : "Add the constructor " + type.getSimpleName() + "(" + String.join(", ", parameters)
                        + "), with a further parameter and a field with a public getter for each other value that it needs.";
    }

    private boolean fits(Executable creator) {
        List<Class<?>> others = Stream.of(creator.getParameters())
                .filter(parameter -> !properties.containsKey(name(parameter)))
                .filter(parameter -> !InheritedState.offers(type, name(parameter), parameter.getType()))
                .<Class<?>>map(Parameter::getType)
                .filter(other -> !other.isAssignableFrom(RemoteErrorException.class))
                .toList();
        return others.isEmpty() || others.equals(List.of(String.class));
    }

    private static String name(Parameter parameter) {
        Executable creator = parameter.getDeclaringExecutable();
        List<String> names = JDK_PARAMETERS.get(
                List.of(creator.getDeclaringClass().getPackageName(), List.of(creator.getParameterTypes())));
        if (names != null) {
            return names.get(List.of(creator.getParameters()).indexOf(parameter));
        }
        String given = ExceptionProperty.name(parameter);
        return given.isEmpty() ? parameter.getName() : given;
    }

    private Stream<Executable> creators() {
        List<Executable> all = new ArrayList<>(List.of(type.getDeclaredConstructors()));
        Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers()))
                .filter(method -> type.isAssignableFrom(method.getReturnType()))
                .filter(method -> method.isAnnotationPresent(JsonCreator.class))
                .forEach(all::add);
        all.removeIf(Executable::isSynthetic);
        List<Executable> marked = all.stream()
                .filter(creator -> creator.isAnnotationPresent(JsonCreator.class))
                .toList();
        return (marked.isEmpty() ? all : marked).stream();
    }

    private @Nullable Candidate candidateFor(
            Executable creator, ExceptionEnvelope envelope, Map<String, String> inherited, Throwable cause) {
        Parameter[] parameters = creator.getParameters();
        @Nullable Object[] arguments = new Object[parameters.length];
        int sent = 0;
        boolean guessed = false;
        for (int i = 0; i < parameters.length; i++) {
            Parameter parameter = parameters[i];
            String name = name(parameter);
            ByteBuffer value = envelope.properties().get(name);
            String text = inherited.get(InheritedState.key(name));
            if (value != null || properties.containsKey(name)) {
                // A property that the other node does not have is null, zero or false, as in any payload.
                arguments[i] = read(value, parameter.getParameterizedType());
                sent += value == null ? 0 : 1;
            } else if (text != null && InheritedState.offers(type, name, parameter.getType())) {
                arguments[i] = InheritedState.argument(text, parameter.getType());
            } else if (parameter.getType().isInstance(cause)) {
                arguments[i] = cause;
            } else if (parameter.getType() == String.class && !guessed) {
                arguments[i] = envelope.message();
                guessed = true;
                sent++;
            } else {
                return null;
            }
        }
        return new Candidate(creator, Arrays.asList(arguments), sent, guessed);
    }

    private @Nullable Object read(@Nullable ByteBuffer sent, Type as) {
        ByteBuffer value = sent == null ? NULL : sent;
        if (!(as instanceof Class<?> raw) || !raw.isPrimitive()) {
            return values.convertPart(value.duplicate(), as);
        }
        Object number = values.convertPart(value.duplicate(), ClassUtils.resolvePrimitiveIfNecessary(raw));
        return number == null ? Array.get(Array.newInstance(raw, 1), 0) : number;
    }

    private @Nullable Throwable create(Candidate candidate, ExceptionEnvelope envelope, Throwable cause) {
        Throwable created = ApplicationCode.<@Nullable Throwable>call(() -> restore(candidate, envelope), e -> {
            logger.debug(
                    "{} cannot be created with {}", type.getName(), candidate.creator(), ConversionFailures.redact(e));
            return null;
        });
        if (created != null && created.getCause() == null) {
            try {
                created.initCause(cause);
            } catch (IllegalStateException e) {
                // It was created with an explicit null as its cause.
                created.addSuppressed(cause);
            }
        }
        return created;
    }

    private @Nullable Throwable restore(Candidate candidate, ExceptionEnvelope envelope)
            throws ReflectiveOperationException {
        Throwable created = Objects.requireNonNull(call(candidate));
        for (ExceptionProperty property : properties.values()) {
            ByteBuffer value = envelope.properties().get(property.name());
            if (value != null && !Modifier.isFinal(property.field().getModifiers())) {
                property.set(created, read(value, property.field().getGenericType()));
            }
        }
        boolean uncertain = candidate.guessed() || candidate.sentCount() == 0;
        boolean hasMessage = !uncertain || Objects.equals(created.getMessage(), envelope.message());
        return hasMessage && InheritedState.matches(created, envelope.inherited()) ? created : null;
    }

    private static @Nullable Throwable call(Candidate candidate) throws ReflectiveOperationException {
        if (candidate.creator() instanceof Constructor<?> constructor) {
            ReflectionUtils.makeAccessible(constructor);
            return (Throwable) constructor.newInstance(candidate.arguments().toArray());
        }
        Method method = (Method) candidate.creator();
        ReflectionUtils.makeAccessible(method);
        return (Throwable) method.invoke(null, candidate.arguments().toArray());
    }
}
