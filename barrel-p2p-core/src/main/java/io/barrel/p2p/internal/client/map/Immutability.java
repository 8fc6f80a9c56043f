package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proves that an object can never change, so that callers may share it. Any thread. */
final class Immutability {

    /** The result for an object that may change. */
    static final long MUTABLE = -1;

    /** The heap of an object and of the reference to it, without its content. Generous, since a date has parts. */
    private static final int OBJECT_BYTES = 48;

    private static final int MAX_DEPTH = 32;

    private static final Set<Class<?>> VALUES = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            UUID.class,
            Currency.class,
            Locale.class,
            Instant.class,
            Duration.class,
            Period.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            Year.class,
            YearMonth.class,
            MonthDay.class);

    /** The classes behind {@code List.copyOf}, {@code Set.copyOf} and {@code Map.copyOf}. */
    private static final Set<Class<?>> COLLECTIONS = Stream.of(
                    List.of(), List.of(1), Set.of(), Set.of(1), Map.of(), Map.of(1, 1))
            .map(Object::getClass)
            .collect(Collectors.toUnmodifiableSet());

    /** The fields of a record, which its accessors may not show. Empty if a module or a native image hides them. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            return ApplicationCode.call(() -> Optional.of(fieldsOf(type)), hidden -> Optional.empty());
        }
    };

    private Immutability() {}

    private static List<Field> fieldsOf(Class<?> type) throws NoSuchFieldException {
        List<Field> fields = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            Field field = type.getDeclaredField(component.getName());
            field.setAccessible(true);
            fields.add(field);
        }
        return fields;
    }

    /** An estimate of the heap that an immutable object takes, in bytes, or {@link #MUTABLE}. */
    static long heapSize(Object object) {
        return heapSize(object, 0);
    }

    private static long heapSize(@Nullable Object object, int depth) {
        if (object instanceof String text) {
            return OBJECT_BYTES + 2L * text.length();
        }
        if (object == null
                || object instanceof Enum
                || object instanceof ZoneId
                || VALUES.contains(object.getClass())) {
            return OBJECT_BYTES;
        }
        // Compared exactly, because both can be extended.
        if (object.getClass() == BigDecimal.class || object.getClass() == BigInteger.class) {
            BigInteger digits = object instanceof BigDecimal decimal ? decimal.unscaledValue() : (BigInteger) object;
            return 3L * OBJECT_BYTES + digits.bitLength() / Byte.SIZE;
        }
        Collection<?> parts = depth < MAX_DEPTH ? partsOf(object) : null;
        if (parts == null) {
            return MUTABLE;
        }
        long size = OBJECT_BYTES;
        for (Object part : parts) {
            long ofPart = heapSize(part, depth + 1);
            if (ofPart == MUTABLE) {
                return MUTABLE;
            }
            size += ofPart;
        }
        return size;
    }

    /** The objects that an object refers to; null unless it always refers to the same ones. */
    private static @Nullable Collection<?> partsOf(Object object) {
        if (object instanceof Record) {
            return FIELDS.get(object.getClass())
                    .map(fields -> valuesOf(fields, object))
                    .orElse(null);
        }
        if (object instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        if (!COLLECTIONS.contains(object.getClass())) {
            return null;
        }
        return object instanceof Map<?, ?> map
                ? Stream.concat(map.keySet().stream(), map.values().stream()).toList()
                : (Collection<?>) object;
    }

    private static List<@Nullable Object> valuesOf(List<Field> fields, Object object) {
        List<@Nullable Object> values = new ArrayList<>(fields.size());
        try {
            for (Field field : fields) {
                values.add(field.get(object));
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("an accessible field cannot be read", e);
        }
        return values;
    }
}
