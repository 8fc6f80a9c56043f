package io.barrel.p2p.spring.boot.internal.stomp;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.util.ClassUtils;
import org.springframework.util.NumberUtils;

/** Writes and reads the headers that are not native, each value as the name of its type and a text. Thread-safe. */
final class TypedHeaders {

    private static final Pattern OF_SPRING =
            Pattern.compile("(simp|stomp)\\p{Lu}.*|id|timestamp|contentType|nativeHeaders"
                    + "|conversionHint|lookupDestination|replyChannel|errorChannel|org\\.springframework\\..*"
                    + "|DestinationVariableMethodArgumentResolver\\.templateVariables");

    private static final Set<Class<?>> SIMPLE = Set.of(String.class, Character.class, Boolean.class);

    private final @Nullable ClassLoader loader;
    private final StompProblems problems;

    TypedHeaders(@Nullable ClassLoader loader, StompProblems problems) {
        this.loader = loader;
        this.problems = problems;
    }

    /** The application's headers, and those of Spring that are named. */
    Fields write(Map<String, Object> headers, Set<String> ofSpring) {
        Fields all = new Fields();
        headers.forEach((name, value) -> {
            if (value != null
                    && (ofSpring.contains(name) || !OF_SPRING.matcher(name).matches())) {
                write(all, name, value);
            }
        });
        return all;
    }

    private void write(Fields all, String name, Object header) {
        Fields values = new Fields();
        for (Object value : header instanceof Collection<?> elements ? elements : Set.of(header)) {
            if (value instanceof Enum<?> constant) {
                values.add(constant.getDeclaringClass().getName()).add(constant.name());
            } else if (value instanceof CharSequence || (value != null && travels(value.getClass()))) {
                values.add((value instanceof CharSequence ? String.class : value.getClass()).getName())
                        .add(value.toString());
            } else {
                problems.onHeaderStays(name, ClassUtils.getDescriptiveType(value));
                return;
            }
        }
        all.add(name)
                .add(header instanceof Set ? "set" : header instanceof Collection ? "list" : "one")
                .add(values);
    }

    private static boolean travels(Class<?> type) {
        return SIMPLE.contains(type) || NumberUtils.STANDARD_NUMBER_TYPES.contains(type) || type.isEnum();
    }

    void read(ByteBuffer in, BiConsumer<String, Object> headers) {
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

    /** Initializes no class but an enum. The name stands in for an unknown constant, which may restrict the message. */
    private Object parse(String header, String typeName, String text) {
        try {
            Class<?> type = Class.forName(typeName, false, loader);
            return travels(type)
                    ? Objects.requireNonNull(
                            DefaultConversionService.getSharedInstance().convert(text, type))
                    : text;
        } catch (ClassNotFoundException | ConversionException unknown) {
            problems.onHeaderUnknown(header);
            return text;
        }
    }
}
