package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.internal.method.JsonShape.StateField;
import io.barrel.p2p.spring.boot.internal.method.PayloadDifference.Change;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.util.ClassUtil;

/**
 * Compares one payload with the copy that was read from its JSON. It reads fields, because {@code equals} may cover
 * only an id, and a getter may load a lazy relation. What lies beyond its limits counts as equal. One thread.
 */
final class PayloadComparison {

    /** Stands for the copy if the receiver's type is not known. Each object is then read back as its own class. */
    static final Object UNTYPED = new Object();

    private static final int MAX_VALUES = 100_000;
    private static final int MAX_DEPTH = 100;

    /** After so many wrong pairs, the rest of a set or map is skipped. */
    private static final int MAX_MISMATCHES = 1_000;

    /** The packages whose collections load nothing. Any other may be a lazy relation. */
    private static final Pattern EAGER = Pattern.compile("(java|kotlin|com.google.common|org.springframework.util)\\.");

    private final PayloadCheck check;

    /** The differences of each object from each copy; none while they are being compared, which ends cycles. */
    private final IdentityHashMap<Object, IdentityHashMap<Object, List<PayloadDifference>>> known =
            new IdentityHashMap<>();

    private int values;

    /** Whether every field had a value that tested its serializer. Text and numbers need no test. */
    boolean complete = true;

    PayloadComparison(PayloadCheck check) {
        this.check = check;
    }

    /**
     * Returns the differences.
     *
     * @param field the field that holds the two values; null stands for the payload itself
     */
    List<PayloadDifference> compare(
            @Nullable Object value, @Nullable Object copy, @Nullable StateField field, int depth) {
        Object sent = unwrap(value);
        Object read = unwrap(copy);
        complete &= sent != null
                || (field != null && field.field().getType().getName().startsWith("java.lang."));
        complete &= read != UNTYPED;
        boolean transferred = field == null || field.transferred();
        Change change = null;
        boolean equal;
        if (sent == read || ++values > MAX_VALUES || depth > MAX_DEPTH || isEqualJdkValue(sent, read)) {
            equal = true;
        } else if (mayBeLazy(sent) && (mayBeLazy(read) ? !transferred : isEmpty(read))) {
            // Nothing shows that Jackson has loaded the lazy value, so the comparison does not read it.
            equal = transferred;
            complete = false;
        } else if (sent == null || read == null) {
            // An empty value has nothing to lose, and @JsonInclude may leave it out.
            boolean empty = transferred && isEmpty(sent) && isEmpty(read);
            change = empty && sent != null && !(sent instanceof NullNode) ? Change.EMPTY : null;
            equal = read == UNTYPED || (empty && change == null);
            complete = false;
        } else if (isContainer(sent) && (isContainer(read) || read == UNTYPED)) {
            return compareElements(sent, read, field, depth + 1);
        } else if (check.shape(sent.getClass()).opaque) {
            // A receiver may declare a class for what was sent as a map.
            equal = read == UNTYPED || (transferred && !check.shape(read.getClass()).opaque) || isSameValue(sent, read);
            change = !equal && transferred && isFormatted(sent, read, field) ? Change.FORMAT : null;
        } else if (transferred || read instanceof Map || read.getClass().isInstance(sent)) {
            var byCopy = known.computeIfAbsent(sent, any -> new IdentityHashMap<>(1));
            if (byCopy.putIfAbsent(read, List.of()) == null) {
                byCopy.put(read, compareFields(sent, read, field, depth + 1));
            }
            return byCopy.getOrDefault(read, List.of());
        } else {
            equal = false;
        }
        return equal ? List.of() : List.of(new PayloadDifference(field, change));
    }

    private List<PayloadDifference> compareFields(Object sent, Object copy, @Nullable StateField parent, int depth) {
        JsonShape shape = check.shape(sent.getClass());
        boolean asOwnClass = check.shape(copy.getClass()).opaque;
        Object read = asOwnClass ? check.copyAsOwnClass(sent) : copy;
        JsonShape readShape = check.shape(read.getClass());
        List<PayloadDifference> differences = new ArrayList<>();
        shape.fields.forEach((name, field) -> {
            StateField other = readShape.fields.get(name);
            // A class of the receiver's own may lack fields on purpose. A base class loses them.
            boolean counts = read == UNTYPED
                    ? shape.writtenEmpty
                    : other != null || read.getClass().isInstance(sent);
            if (counts && (parent == null || !parent.ignores(name))) {
                StateField named = parent == null || parent.transferred() ? field : parent;
                var found = compare(field.of(sent), other == null ? null : other.of(read), named, depth);
                if (!found.isEmpty()) {
                    boolean serialized = other != null && (field.hasSerializer() || other.hasSerializer());
                    differences.addAll(serialized ? List.of(new PayloadDifference(named, Change.FORMAT)) : found);
                }
            }
        });
        readShape.readOnly.forEach((name, other) -> {
            StateField field = shape.readOnly.getOrDefault(name, shape.fields.get(name));
            if (field != null && (parent == null || !parent.ignores(name)) && isUnset(field.of(sent), other, read)) {
                differences.add(new PayloadDifference(other, Change.READ_ONLY));
            }
        });
        if (differences.isEmpty()) {
            return differences;
        }
        List<PayloadDifference> distinct = List.copyOf(new LinkedHashSet<>(differences));
        return asOwnClass ? check.forUnknownReceiver(sent, distinct) : distinct;
    }

    /** Whether a value has not arrived in a field, which is null or has the default of a primitive type. */
    private static boolean isUnset(@Nullable Object sent, StateField field, Object copy) {
        Object read = field.of(copy);
        return sent != null && (read == null || (field.field().getType().isPrimitive() && !sent.equals(read)));
    }

    /** Whether a format of the field, or else one of the mapper, has changed a simple value. */
    private boolean isFormatted(Object sent, Object read, @Nullable StateField field) {
        if (field != null && field.hasFormat()) {
            return true;
        }
        return ClassUtil.isJDKClass(sent.getClass())
                && check.hasOwnFormat(sent)
                && check.json(sent).equals(check.json(read));
    }
    /** In a set or map, an element is compared with the copy that differs least from it. */
    private List<PayloadDifference> compareElements(Object sent, Object read, @Nullable StateField field, int depth) {
        List<?> elements = elements(sent, MAX_VALUES);
        int size = elements.size();
        List<?> copies = read == UNTYPED ? Collections.nCopies(size, read) : elements(read, MAX_VALUES);
        if (copies.size() != size) {
            return List.of(new PayloadDifference(field, null));
        }
        complete &= size > 0;
        boolean ordered = read == UNTYPED || read instanceof List || read instanceof Object[];
        List<PayloadDifference> differences = new ArrayList<>();
        for (int i = 0, tried = 0; i < size && tried < MAX_MISMATCHES; i++) {
            var fewest = compare(elements.get(i), copies.get(i), field, depth);
            for (int j = i + 1; j < size && !ordered && mismatches(fewest) > 0; j++, tried++) {
                var other = compare(elements.get(i), copies.get(j), field, depth);
                if (mismatches(other) < mismatches(fewest)) {
                    fewest = other;
                    Collections.swap(copies, i, j);
                }
            }
            differences.addAll(fewest);
        }
        return Collections.unmodifiableList(differences);
    }

    private static long mismatches(List<PayloadDifference> differences) {
        return differences.isEmpty()
                ? 0
                : differences.stream()
                        .filter(PayloadDifference::suggestsMismatch)
                        .count();
    }

    /** Text, numbers and times, which make up most of a payload, and whose {@code equals} can be trusted. */
    private static boolean isEqualJdkValue(@Nullable Object sent, @Nullable Object read) {
        return sent != null && ClassUtil.isJDKClass(sent.getClass()) && sent instanceof Comparable && sent.equals(read);
    }

    /** Values of different classes are compared by their JSON: where no type is declared, a time arrives as text. */
    private boolean isSameValue(Object sent, Object read) {
        boolean sameClass = sent.getClass() == read.getClass();
        if (!sameClass && sent instanceof Number && read instanceof Number) {
            return Double.valueOf(sent.toString()).equals(Double.valueOf(read.toString()));
        }
        boolean jdk = ClassUtil.isJDKClass(sent.getClass());
        return (jdk && text(sent).equals(text(read)))
                || (!(jdk && sameClass) && check.json(sent).equals(check.json(read)));
    }

    /** The state of a JDK object, whose fields are closed and which may lack {@code equals}. Times are instants. */
    @SuppressWarnings("JavaUtilDate") // payloads may have one
    private static String text(Object value) {
        if (value instanceof ZonedDateTime || value instanceof OffsetDateTime) {
            return Instant.from((Temporal) value).toString();
        }
        return (value instanceof Calendar calendar ? calendar.getTime() : value) instanceof Date date
                ? date.getTime() + " " + date
                : value.toString().replace("@" + ObjectUtils.getIdentityHexString(value), "");
    }

    static @Nullable Object unwrap(@Nullable Object value) {
        Object content = value instanceof Optional<?> optional ? unwrap(optional.orElse(null)) : value;
        return content instanceof AtomicReference<?> reference ? reference.get() : content;
    }

    private static boolean isEmpty(@Nullable Object value) {
        return value instanceof NullNode || (!mayBeLazy(value) && ObjectUtils.isEmpty(value));
    }

    static boolean isContainer(Object value) {
        return value instanceof Collection || value instanceof Map || value instanceof Object[];
    }

    static boolean mayBeLazy(@Nullable Object value) {
        return (value instanceof Collection || value instanceof Map)
                && !EAGER.matcher(value.getClass().getName()).lookingAt();
    }

    /** A copy of the first elements of a container. Those of a map are the pairs of a key and a value. */
    static List<?> elements(Object container, int limit) {
        Stream<?> all = container instanceof Map<?, ?> map
                ? map.entrySet().stream()
                        .filter(entry -> entry.getValue() != null)
                        .map(entry -> new Object[] {entry.getKey(), entry.getValue()})
                : container instanceof Collection<?> collection ? collection.stream() : Stream.of((Object[]) container);
        return Arrays.asList(all.limit(limit).toArray());
    }
}
