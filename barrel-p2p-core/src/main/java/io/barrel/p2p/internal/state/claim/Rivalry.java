package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.state.claim.NameSharing.ScopedParticipant;
import io.barrel.p2p.internal.state.scope.SharedName;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which application had the name of a group first (docs/contributing/protocol.md, Scopes). Immutable.
 *
 * @param rivals the applications with which this node, which takes part, is in conflict
 * @param yieldsTo the applications that had the name before that of this node, whether or not this node takes part;
 *     empty if it has acknowledged the conflict
 * @param seniority the earliest seniority among the nodes with the application and scope of this one
 * @param decided whether this node takes part, and it and all its rivals have their seniority
 */
public record Rivalry(Set<String> rivals, Set<String> yieldsTo, long seniority, boolean decided) {

    /** That of a group without participants, and of any group in which this node cannot be in a conflict. */
    static final Rivalry NONE = new Rivalry(Set.of(), Set.of(), Seniority.UNKNOWN, false);

    /** Computes it from the claims that count, for a node with that scope. */
    static Rivalry of(
            SharedName name, NodeId self, Scope local, boolean acknowledged, Collection<ScopedParticipant> parties) {
        long seniority = Seniority.UNKNOWN;
        boolean participates = false;
        boolean decided = false;
        for (ScopedParticipant party : parties) {
            if (party.scope().equals(local)) {
                seniority = Math.min(seniority, party.seniority());
                participates |= party.node().equals(self);
                decided |= party.node().equals(self) && party.seniority() != Seniority.UNKNOWN;
            }
        }
        Set<String> rivals = new TreeSet<>();
        Set<String> earlier = new TreeSet<>();
        for (ScopedParticipant party : parties) {
            if (!party.node().equals(self) && name.isConflict(local, party.scope())) {
                String application = party.scope().application().orElseThrow();
                rivals.add(application);
                if (party.seniority() == Seniority.UNKNOWN) {
                    decided = false;
                } else if (party.seniority() < seniority
                        || (party.seniority() == seniority
                                && application.compareTo(local.application().orElseThrow()) < 0)) {
                    earlier.add(application);
                }
            }
        }
        return new Rivalry(
                participates ? Collections.unmodifiableSet(rivals) : Set.of(),
                acknowledged ? Set.of() : Collections.unmodifiableSet(earlier),
                seniority,
                decided);
    }

    /** Whether this node leaves the work of the group to another application. */
    public boolean yields() {
        return !yieldsTo.isEmpty();
    }
}
