package io.barrel.p2p.spring.boot.internal.stomp;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.util.NumberUtils;

/** Writes and reads the headers that are not native, each value as the name of its type and a text. Thread-safe. */
final class TypedHeaders {

    /** By their full names, because a header of the application may begin like them. */
    private static final Pattern OF_SPRING = Pattern.compile(
            "simp(Destination|OrigDestination|MessageType|SessionId|SessionAttributes|SubscriptionId|User|Heartbeat"
                    + "|ConnectMessage|DisconnectMessage|IgnoreError|NextMessageTask)|stomp(Command|Credentials)"
                    + "|id|timestamp|contentType|nativeHeaders"
                    + "|conversionHint|lookupDestination|replyChannel|errorChannel|org\\.springframework\\..*"
                    + "|DestinationVariableMethodArgumentResolver\\.templateVariables");

    private static final Set<Class<?>> SIMPLE = Set.of(String.class, Character.class, Boolean.class, UUID.class);

    private final @Nullable ClassLoader loader;

    /** A header cannot arrive as it is. It may restrict who gets its message, so that must not arrive either. */
    static final class UnsupportedHeaderException extends Exception {

        private static final long serialVersionUID = 1;

        UnsupportedHeaderException(String header, @Nullable String type, @Nullable Throwable cause) {
            super("its header " + header + " holds a " + type, cause);
        }
    }

    TypedHeaders(@Nullable ClassLoader loader) {
        this.loader = loader;
    }

    /** The application's headers, and those of Spring that are named. */
    static Fields write(Map<String, Object> headers, Set<String> ofSpring) throws UnsupportedHeaderException {
        Fields all = new Fields();
        for (Map.Entry<String, Object> header : headers.entrySet()) {
            String name = header.getKey();
            if (header.getValue() != null
                    && (ofSpring.contains(name) || !OF_SPRING.matcher(name).matches())) {
                write(all, name, header.getValue());
            }
        }
        return all;
    }

    private static void write(Fields all, String name, Object header) throws UnsupportedHeaderException {
        Fields values = new Fields();
        for (Object value : header instanceof Collection<?> elements ? elements : Set.of(header)) {
            if (value instanceof Enum<?> constant) {
                values.add(constant.getDeclaringClass().getName()).add(constant.name());
            } else if (value instanceof CharSequence || (value != null && travels(value.getClass()))) {
                values.add((value instanceof CharSequence ? String.class : value.getClass()).getName())
                        .add(value.toString());
            } else {
                throw new UnsupportedHeaderException(
                        name, value == null ? null : value.getClass().getTypeName(), null);
            }
        }
        all.add(name)
                .add(header instanceof Set ? "set" : header instanceof Collection ? "list" : "one")
                .add(values);
    }

    private static boolean travels(Class<?> type) {
        return SIMPLE.contains(type) || NumberUtils.STANDARD_NUMBER_TYPES.contains(type) || type.isEnum();
    }

    void read(ByteBuffer in, BiConsumer<String, Object> headers) throws UnsupportedHeaderException {
        while (in.hasRemaining()) {
            String name = Fields.readText(in);
            String shape = Fields.readText(in);
            Collection<Object> values = shape.equals("set") ? new LinkedHashSet<>() : new ArrayList<>();
            for (ByteBuffer pairs = Fields.read(in); pairs.hasRemaining(); ) {
                values.add(parse(name, Fields.readText(pairs), Fields.readText(pairs)));
            }
            headers.accept(name, shape.equals("one") ? values.iterator().next() : values);
        }
    }

    /** Initializes no class but an enum. */
    private Object parse(String header, String typeName, String text) throws UnsupportedHeaderException {
        try {
            Class<?> type = Class.forName(typeName, false, loader);
            if (!travels(type)) {
                throw new UnsupportedHeaderException(header, typeName, null);
            }
            return Objects.requireNonNull(
                    DefaultConversionService.getSharedInstance().convert(text, type));
        } catch (ClassNotFoundException | ConversionException unknown) {
            throw new UnsupportedHeaderException(header, typeName, unknown);
        }
    }

    /** Whether one of the written headers holds a {@link UUID}. */
    static boolean hasUuid(ByteBuffer in) {
        while (in.hasRemaining()) {
            Fields.skip(in, 2);
            for (ByteBuffer pairs = Fields.read(in); pairs.hasRemaining(); Fields.skip(pairs, 1)) {
                if (Fields.readText(pairs).equals(UUID.class.getName())) {
                    return true;
                }
            }
        }
        return false;
    }
}
