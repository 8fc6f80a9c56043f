package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.state.scope.ScopeCodec;
import io.barrel.p2p.internal.state.scope.SharedName;
import io.barrel.p2p.scope.Scope;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Applies the scope of a node to its groups (docs/contributing/protocol.md, Scopes). Immutable. */
public final class GroupScopes {

    private static final String PREFIX = "scope:";
    private static final int PREFIX_LENGTH = PREFIX.length() + ScopeCodec.TAG_LENGTH + 1;

    private final Scope scope;
    private final Predicate<String> isClusterWide;
    private final Predicate<String> isAcknowledged;
    private final String prefix;

    /**
     * Creates the mapping for a node with that scope.
     *
     * @param isClusterWide selects the groups to which no scope applies
     * @param isAcknowledged selects the names that this node shares with other applications on purpose
     */
    public GroupScopes(Scope scope, Predicate<String> isClusterWide, Predicate<String> isAcknowledged) {
        this.isAcknowledged = isAcknowledged;
        this.scope = scope;
        this.isClusterWide = isClusterWide;
        this.prefix = scope.name().isEmpty() ? "" : PREFIX + ScopeCodec.tag(scope) + ":";
    }

    /** Creates the mapping for a node that has acknowledged no conflict. */
    public GroupScopes(Scope scope, Predicate<String> isClusterWide) {
        this(scope, isClusterWide, name -> false);
    }

    /** The name of a group; null if this node cannot be in a conflict over it. */
    @Nullable
    SharedName contestable(String group) {
        SharedName name = scope.application().isEmpty() ? null : SharedName.of(group);
        return name != null && name.mayConflict(scope) ? name : null;
    }

    /** Whether this node would leave a group to an application that had its name first. */
    boolean mayYield(String group) {
        SharedName name = contestable(group);
        return name != null && !isAcknowledged.test(name.name());
    }

    /** The scope of this node. */
    Scope local() {
        return scope;
    }

    /** Whether no scope applies to a group. */
    boolean isClusterWide(String group) {
        return isClusterWide.test(group);
    }

    /** The scope of this node in a group. */
    Scope scopeIn(String group) {
        return isClusterWide.test(group) ? Scope.NONE : scope;
    }

    /** The subject of this node's claim in a group. */
    String subject(String group) {
        return isClusterWide.test(group) ? group : prefix + group;
    }

    /** The group of a claim, whatever its scope. */
    static String group(String subject) {
        return subject.startsWith(PREFIX) && subject.length() > PREFIX_LENGTH
                ? subject.substring(PREFIX_LENGTH)
                : subject;
    }
}
