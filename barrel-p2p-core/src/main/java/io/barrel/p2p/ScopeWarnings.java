package io.barrel.p2p;

import io.barrel.p2p.claim.Sharing;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.scope.NameConflict.Kind;
import io.barrel.p2p.scope.NameConflicts;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of names that this node shares with another application, or may share. On the loop. */
final class ScopeWarnings {

    private static final Logger log = LoggerFactory.getLogger(NameConflicts.class);

    /** How the groups of each kind begin. A lock is an election, so it comes first. */
    private static final List<Map.Entry<String, Kind>> KINDS = List.of(
            Map.entry("leader:shedlock:", Kind.LOCK),
            Map.entry("leader:", Kind.ELECTION),
            Map.entry("shards:", Kind.SHARDS),
            Map.entry("job:", Kind.JOB));

    private static final int MOST_NODES = 100;

    private final NameConflicts conflicts;
    private final Set<NodeId> warned = new HashSet<>();

    ScopeWarnings(NameConflicts conflicts) {
        this.conflicts = conflicts;
    }

    /** Takes a notice of any part. */
    void heard(PartNotice notice) {
        if (notice instanceof Sharing.Changed changed) {
            KINDS.stream()
                    .filter(kind -> changed.group().startsWith(kind.getKey()))
                    .findFirst()
                    .ifPresent(kind -> warn(
                            kind.getValue(),
                            changed.group().substring(kind.getKey().length()),
                            changed.sharing()));
        }
    }

    private void warn(Kind kind, String name, Sharing sharing) {
        if (kind == Kind.LOCK) {
            // A node takes part only while it uses the lock, and the conflict outlasts that.
            sharing.conflicts().forEach(application -> conflicts.report(kind, name, application));
        } else {
            conflicts.replace(kind, name, sharing.conflicts());
        }
        for (NodeId node : sharing.unknown()) {
            if (warned.size() < MOST_NODES && warned.add(node)) {
                log.atWarn()
                        .addKeyValue("kind", kind.word())
                        .addKeyValue("conflictingName", name)
                        .addKeyValue("peer", node)
                        .log(
                                "{} uses the {} name {} without a scope, and its application is not known, so this node"
                                        + " shares its names with it. That is right during a rolling update of this"
                                        + " application. If it runs another one, upgrade it and set its"
                                        + " spring.application.name",
                                node,
                                kind.word(),
                                name);
            }
        }
    }
}
