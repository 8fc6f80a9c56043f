package io.barrel.p2p.spring.boot.map;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** A key without {@code equals}, with sets in each place where a key can have one. */
@JsonInclude(JsonInclude.Include.NON_NULL)
final class GeneratedKey {

    /** The first two have the same hash. */
    private static final List<String> WORDS = List.of("Aa", "BB", "c", "d");

    private static final List<TimeUnit> UNITS = List.of(TimeUnit.values());

    private static final int FIELDS = 11;

    public @Nullable Set<String> words;
    public @Nullable Set<Set<String>> nested;
    public @Nullable Map<String, Set<String>> inMap;
    public @Nullable Set<TimeUnit> units;
    public @Nullable Set<Part> parts;
    public @Nullable Set<byte[]> arrays;
    public @Nullable List<Group> groups;
    public @Nullable Copy copy;

    @JsonSerialize(contentUsing = ToStringSerializer.class)
    public @Nullable Set<Code> codes;

    public @Nullable List<String> list;
    public @Nullable LinkedHashSet<String> linked;

    /** Has no {@code hashCode}. */
    static final class Part {
        public Set<String> words = Set.of();
    }

    record Group(Set<String> words) {}

    static final class Copy {

        public final Set<String> words;

        @JsonCreator
        Copy(@JsonProperty("words") Set<String> words) {
            this.words = Set.copyOf(words);
        }
    }

    /** Only the serializer of its field can write it. */
    static final class Code {

        private final int number;

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Code(String number) {
            this.number = Integer.parseInt(number);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Code code && code.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }

        @Override
        public String toString() {
            return Integer.toString(number);
        }
    }

    /**
     * Creates one form of a key.
     *
     * @param shape chooses the fields
     * @param content chooses their elements, and the order of lists
     * @param order chooses the order of sets
     */
    static GeneratedKey of(long shape, long content, Random order) {
        GeneratedKey key = new GeneratedKey();
        Random elements = new Random(content);
        new Random(shape).ints(3, 0, FIELDS).forEach(field -> key.fill(field, elements, order));
        return key;
    }

    private void fill(int field, Random elements, Random order) {
        List<String> some = shuffled(WORDS, elements).subList(0, 2 + elements.nextInt(2));
        Function<String, Set<String>> pair = word -> set(List.of(word, "e"), order);
        switch (field) {
            case 0 -> words = set(some, order);
            case 1 -> nested = set(some.stream().map(pair).toList(), order);
            case 2 -> inMap = Map.of("all", set(some, order));
            case 3 ->
                units = set(
                        some.stream()
                                .map(word -> UNITS.get(WORDS.indexOf(word)))
                                .toList(),
                        order);
            case 4 ->
                parts = set(some.stream().map(pair).map(GeneratedKey::part).toList(), order);
            case 5 ->
                arrays = set(
                        some.stream()
                                .map(word -> new byte[] {(byte) WORDS.indexOf(word)})
                                .toList(),
                        order);
            case 6 -> groups = some.stream().map(pair).map(Group::new).toList();
            case 7 -> copy = new Copy(Set.of(shuffled(some, order).toArray(String[]::new)));
            case 8 ->
                codes = set(
                        some.stream()
                                .map(word -> new Code("" + WORDS.indexOf(word)))
                                .toList(),
                        order);
            case 9 -> list = some;
            default -> linked = new LinkedHashSet<>(some);
        }
    }

    /** Equal for the forms of one key, and for no others. Uses no serialization. */
    List<@Nullable Object> content() {
        List<@Nullable Object> content = new ArrayList<>();
        Collections.addAll(content, words, nested, inMap, units, groups, codes, list);
        content.add(
                parts == null
                        ? null
                        : Set.copyOf(parts.stream().map(part -> part.words).toList()));
        content.add(
                arrays == null
                        ? null
                        : Set.copyOf(arrays.stream().map(array -> array[0]).toList()));
        content.add(copy == null ? null : copy.words);
        content.add(linked == null ? null : List.copyOf(linked));
        return content;
    }

    private static Part part(Set<String> words) {
        Part part = new Part();
        part.words = words;
        return part;
    }

    private static <T> Set<T> set(Collection<T> elements, Random order) {
        List<T> shuffled = shuffled(elements, order);
        return order.nextBoolean() ? new HashSet<>(shuffled) : new LinkedHashSet<>(shuffled);
    }

    private static <T> List<T> shuffled(Collection<T> elements, Random order) {
        List<T> shuffled = new ArrayList<>(elements);
        Collections.shuffle(shuffled, order);
        return shuffled;
    }
}
