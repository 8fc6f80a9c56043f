package io.barrel.p2p.replacement;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What was acknowledged to the clients, kept outside the cluster. The empty value stands for a removal. Any thread. */
final class Acknowledgements {

    /** For each name the value acknowledged last, and those sent since unacknowledged, which may or may not hold. */
    private final Map<String, Set<String>> allowed = new HashMap<>();

    private int writes;
    private int removals;
    private int unanswered;

    synchronized void acknowledged(String name, String value) {
        allowed.put(name, Set.of(value));
        if (value.isEmpty()) {
            removals++;
        } else {
            writes++;
        }
    }

    synchronized void unanswered(String name, String value) {
        Set<String> values = new HashSet<>(allowedFor(name));
        values.add(value);
        allowed.put(name, values);
        unanswered++;
    }

    /** Lost writes and removals without effect in what a replica holds. */
    synchronized List<String> violations(Map<String, String> held) {
        return Stream.concat(allowed.keySet().stream(), held.keySet().stream())
                .filter(name -> !allowedFor(name).contains(held.getOrDefault(name, "")))
                .distinct()
                .map(name -> name + " is '" + held.getOrDefault(name, "") + "', not " + allowedFor(name))
                .toList();
    }

    private Set<String> allowedFor(String name) {
        return allowed.getOrDefault(name, Set.of(""));
    }

    @Override
    public synchronized String toString() {
        return writes + " puts and schedules, " + removals + " removes and cancels acknowledged, " + unanswered
                + " unanswered";
    }
}
