package io.barrel.p2p.property;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * The inputs of one try of a {@link Property}, which depend only on its seed. All bounds are inclusive. Edge cases,
 * small numbers and repeated elements are far more frequent than in a uniform distribution.
 */
public final class Inputs {

    private static final int DEFAULT_MAX_SIZE = 255;

    /** One in this many values is an edge case, and one in this many tries has only edge cases, so they coincide. */
    private static final int RARITY = 16;

    private final RandomGenerator random;
    private final boolean edgesOnly;

    Inputs(long seed) {
        random = new SplittableRandom(seed);
        edgesOnly = rarely();
    }

    public boolean nextBoolean() {
        return random.nextBoolean();
    }

    public int nextInt() {
        return intBetween(Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    public long nextLong() {
        return longBetween(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public int intBetween(int min, int max) {
        return (int) longBetween(min, max);
    }

    /** The edge cases are the bounds, their neighbours, and -2 to 2. */
    public long longBetween(long min, long max) {
        if (edgesOnly || rarely()) {
            long[] edges = LongStream.of(min, min + 1, -2, -1, 0, 1, 2, max - 1, max)
                    .filter(edge -> min <= edge && edge <= max)
                    .toArray();
            return edges[random.nextInt(edges.length)];
        }
        long value = uniform(min, max);
        if (random.nextBoolean()) {
            return value;
        }
        // Each order of magnitude is about equally likely.
        long nearestToZero = Math.max(min, Math.min(max, 0));
        int bits = Long.SIZE - Long.numberOfLeadingZeros((max - min) | 1);
        return nearestToZero + ((value - nearestToZero) >> random.nextInt(bits));
    }

    public <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    public <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
        int size = intBetween(minSize, maxSize);
        List<T> list = new ArrayList<>(size);
        while (list.size() < size) {
            list.add(!list.isEmpty() && rarely() ? oneOf(list) : element.get());
        }
        return list;
    }

    public byte[] bytes() {
        return bytes(DEFAULT_MAX_SIZE);
    }

    public byte[] bytes(int maxLength) {
        byte[] bytes = new byte[intBetween(0, maxLength)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) intBetween(Byte.MIN_VALUE, Byte.MAX_VALUE);
        }
        return bytes;
    }

    public String string() {
        return string(DEFAULT_MAX_SIZE);
    }

    /** Half of the strings are ASCII. The others have any characters, including unpaired surrogates. */
    public String string(int maxLength) {
        int last = random.nextBoolean() ? 0x7F : Character.MAX_VALUE;
        return String.join("", list(0, maxLength, () -> rarely() ? " " : Character.toString(intBetween(0, last))));
    }

    public String string(String alphabet, int minLength, int maxLength) {
        List<String> characters = alphabet.chars().mapToObj(Character::toString).toList();
        return String.join("", list(minLength, maxLength, () -> oneOf(characters)));
    }

    private long uniform(long min, long max) {
        long count = max - min + 1;
        return count == 0 ? random.nextLong() : min + Long.remainderUnsigned(random.nextLong(), count);
    }

    private boolean rarely() {
        return random.nextInt(RARITY) == 0;
    }
}
