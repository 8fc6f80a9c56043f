package io.barrel.p2p.internal.state.scope;

import io.barrel.p2p.scope.NameConflict.Kind;
import io.barrel.p2p.scope.Scope;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A name over which applications can be in conflict, as the application gave it. Immutable. */
public record SharedName(Kind kind, String name) {

    /** The group name prefix of each kind. A lock is an election, so it comes first. */
    private static final List<Map.Entry<String, Kind>> KINDS = List.of(
            Map.entry("leader:shedlock:", Kind.LOCK),
            Map.entry("leader:", Kind.ELECTION),
            Map.entry("shards:", Kind.SHARDS),
            Map.entry("job:", Kind.JOB),
            Map.entry("reminder:", Kind.TOPIC));

    /** The name of a group of claims; null if applications can safely share it, as the coordinator of locks. */
    public static @Nullable SharedName of(String group) {
        for (Map.Entry<String, Kind> kind : KINDS) {
            if (group.startsWith(kind.getKey())) {
                String name = group.substring(kind.getKey().length());
                return name.isEmpty() ? null : new SharedName(kind.getValue(), name);
            }
        }
        return null;
    }

    /** Whether a node with that scope can be in a conflict over this name. */
    public boolean mayConflict(Scope scope) {
        return scope.application().isPresent() && scope.name().isPresent() == (kind == Kind.TOPIC);
    }

    /** Whether two nodes with these scopes are in conflict if both use this name. */
    public boolean isConflict(Scope one, Scope other) {
        return mayConflict(one)
                && mayConflict(other)
                && one.isOtherApplication(other)
                && (kind != Kind.TOPIC || !one.name().equals(other.name()));
    }
}
