package io.barrel.p2p.internal.io.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** A uniform reservoir sample of any number of elements (Vitter, ACM TOMS 11, 1985, algorithm R). */
final class ReservoirSample<T> {

    private final int size;
    private final RandomGenerator random;
    private final List<T> chosen = new ArrayList<>();
    private int seen;

    ReservoirSample(int size, RandomGenerator random) {
        this.size = size;
        this.random = random;
    }

    void add(T element) {
        seen++;
        if (chosen.size() < size) {
            chosen.add(element);
            return;
        }
        int index = random.nextInt(seen);
        if (index < size) {
            chosen.set(index, element);
        }
    }

    List<T> chosen() {
        return chosen;
    }
}
