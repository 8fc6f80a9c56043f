package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.scope.Scope;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which lease a reminder topic follows if nodes of several scopes listen to it: that of the first scope by name
 * whose lease is in use. On the loop.
 */
public final class SharedTopics {

    private static final Comparator<Scope> BY_NAME =
            Comparator.comparing(scope -> scope.name().orElse(""));

    private final Scope local;
    private final Confirmations confirmations;

    /** For each topic, the scopes that precede this node's. They outlast the claims of members that are cut off. */
    private final Map<String, Set<Scope>> preceding = new TreeMap<>();

    /** Until when the lease of a scope counts as free. */
    private final Map<Scope, Long> freeUntil = new HashMap<>();

    /** The preceding scopes with a listener that has neither left nor been heard of since it was lost. */
    private final Set<Scope> lost = new HashSet<>();

    SharedTopics(Scope local, Confirmations confirmations) {
        this.local = local;
        this.confirmations = confirmations;
    }

    /** Whether this node may fire the reminders of a topic to which nodes of these scopes listen. */
    boolean mayWork(String topic, List<Scope> listeners, long now) {
        freeUntil.values().removeIf(until -> until <= now);
        Set<Scope> scopes = preceding.computeIfAbsent(topic, key -> new TreeSet<>(BY_NAME));
        scopes.removeIf(scope -> isHeard(scope) || freeUntil.containsKey(scope));
        lost.removeIf(scope -> isHeard(scope) || freeUntil.containsKey(scope));
        listeners.stream()
                .filter(scope -> !scope.shares(local) && BY_NAME.compare(scope, local) < 0)
                .forEach(scopes::add);
        listeners.stream()
                .filter(scope -> scopes.contains(scope) && !isHeard(scope))
                .forEach(lost::add);
        if (scopes.isEmpty()) {
            preceding.remove(topic);
        }
        return scopes.stream()
                .filter(scope -> isHeard(scope) || !freeUntil.containsKey(scope))
                .findFirst()
                .map(scope -> confirmations.side(scope).anyMatch(LeaseStatus::working))
                .orElseGet(confirmations::isWorking);
    }

    private boolean isHeard(Scope scope) {
        return confirmations.side(scope).findAny().isPresent();
    }

    /** The topics that may follow another scope. */
    List<String> topics() {
        return List.copyOf(preceding.keySet());
    }

    void forget(String topic) {
        preceding.remove(topic);
    }

    /** The scopes that a topic may follow, and of which this node hears no node. Only the database knows of them. */
    public List<Scope> unheard() {
        return preceding.values().stream()
                .flatMap(Set::stream)
                .distinct()
                .filter(scope -> !isHeard(scope))
                .toList();
    }

    /** Whether no node held the lease of that scope a moment ago. */
    public boolean isFree(Scope scope) {
        return freeUntil.containsKey(scope);
    }

    /** The lease of that scope cannot be read. It counts as free if all listeners of the scope have left. */
    public void onUnknown(Scope scope, long now) {
        if (!lost.contains(scope)) {
            onFree(scope, now);
        }
    }

    /** No node holds the lease of that scope. */
    public void onFree(Scope scope, long now) {
        freeUntil.put(scope, now + Confirmations.MILLIS);
    }
}
