package io.barrel.p2p.benchmarks.others;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/** A choice that is made by a system property. */
final class Chosen {

    private Chosen() {}

    /** The constants that a property names, such as {@code BARREL,JGROUPS}, in declared order; all if it is empty. */
    static <E extends Enum<E>> Set<E> of(String property, Class<E> type) {
        String names = System.getProperty(property, "");
        return names.isEmpty()
                ? EnumSet.allOf(type)
                : EnumSet.copyOf(Stream.of(names.split(",", -1))
                        .map(name -> Enum.valueOf(type, name))
                        .toList());
    }
}
