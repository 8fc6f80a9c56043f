package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which other scopes and applications share the name of a group with this node. Immutable.
 *
 * @param usedWithoutScope whether a node without a scope takes part, of whatever application
 * @param conflicts the other applications that share it with this node, which takes part, and are in conflict with it
 * @param unknown the nodes that share it with this one, which takes part and has a scope, because their application is
 *     not known
 * @param otherUsers as {@code conflicts}, but whether or not this node takes part, and including the applications of
 *     nodes that have withdrawn and still run
 * @param rivalry which application had the name first
 */
public record NameSharing(
        boolean usedWithoutScope, Set<String> conflicts, Set<NodeId> unknown, Set<String> otherUsers, Rivalry rivalry) {

    /** That of a group without participants, and of any group on a node without scope and application. */
    static final NameSharing NONE = new NameSharing(false, Set.of(), Set.of(), Set.of(), Rivalry.NONE);

    /** The sharing of a group has changed. */
    public record Changed(String group, NameSharing sharing) implements StateNotice {}

    /**
     * A participant of any scope that is present.
     *
     * @param seniority since when its application uses the name, as a stamp of the clock
     * @param yields whether it leaves the name to another application
     */
    record ScopedParticipant(NodeId node, Scope scope, long seniority, boolean yields) {}

    /** That of a group to which no scope applies. */
    static NameSharing of(Rivalry rivalry) {
        return new NameSharing(false, rivalry.rivals(), Set.of(), Set.of(), rivalry);
    }

    /** Computes it for a node with that scope. */
    static NameSharing of(
            NodeId self,
            Scope local,
            Collection<ScopedParticipant> parties,
            Set<Scope> scopes,
            List<Scope> withdrawn,
            Rivalry rivalry) {
        boolean participates = parties.stream().anyMatch(party -> party.node().equals(self));
        boolean withoutScope = false;
        Set<String> others = new TreeSet<>();
        Set<NodeId> unknown = new TreeSet<>();
        for (ScopedParticipant party : parties) {
            Scope scope = party.scope();
            if (scope.name().isPresent()) {
                continue;
            }
            withoutScope = true;
            if (!shares(local, scope, scopes)) {
                continue;
            }
            if (isConflict(local, scope)) {
                others.add(scope.application().orElseThrow());
            } else if (participates
                    && local.name().isPresent()
                    && scope.application().isEmpty()) {
                unknown.add(party.node());
            }
        }
        Set<String> conflicts = participates ? Set.copyOf(others) : Set.of();
        withdrawn.forEach(scope -> others.add(scope.application().orElseThrow()));
        return new NameSharing(
                withoutScope, conflicts, Collections.unmodifiableSet(unknown), Set.copyOf(others), rivalry);
    }

    /** Whether two nodes run different applications, and neither has a scope. */
    static boolean isConflict(Scope one, Scope other) {
        return one.name().isEmpty() && other.name().isEmpty() && one.isOtherApplication(other);
    }

    /**
     * Whether two nodes share the name. A scope of several applications includes the nodes without a scope of each of
     * them, so that all its nodes see the same participants.
     *
     * @param scopes those of all participants that are present
     */
    static boolean shares(Scope one, Scope other, Set<Scope> scopes) {
        if (one.shares(other)) {
            return true;
        }
        if (one.name().isPresent() == other.name().isPresent()) {
            return false;
        }
        Scope with = one.name().isPresent() ? one : other;
        Scope without = one.name().isPresent() ? other : one;
        return scopes.stream().anyMatch(scope -> scope.name().equals(with.name()) && scope.shares(without));
    }
}
