package io.barrel.p2p.internal.state.scope;

import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.scope.NameConflict.Kind;
import io.barrel.p2p.wire.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@linkplain NameConflict conflicts} that a node has found. The loop reports them and any thread lists them, under
 * its monitor.
 */
public final class NameConflicts {

    /** Further conflicts are not kept: the fix is the same for all. */
    static final int MAX_CONFLICTS = 100;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.scope.NameConflicts");

    private final Set<NameConflict> known = new TreeSet<>(Comparator.comparing(NameConflict::kind)
            .thenComparing(NameConflict::name)
            .thenComparing(NameConflict::application));

    private final Set<NodeId> unknown = new HashSet<>();

    private final Consumer<NameConflict> onFound;

    /** Passes each conflict to {@code onFound} when it begins, on the thread that reports it. */
    public NameConflicts(Consumer<NameConflict> onFound) {
        this.onFound = onFound;
    }

    /** Another application uses that name too. */
    public synchronized void report(Kind kind, String name, String application) {
        NameConflict conflict = new NameConflict(kind, name, application);
        if (known.size() < MAX_CONFLICTS && known.add(conflict)) {
            onFound.accept(conflict);
        }
    }

    /** This node has a scope, and shares that name with a node whose application is unknown. Logged once per node. */
    public synchronized void reportUnknown(Kind kind, String name, NodeId node) {
        if (unknown.size() < MAX_CONFLICTS && unknown.add(node)) {
            log.atWarn()
                    .addKeyValue("kind", kind.word())
                    .addKeyValue("conflictingName", name)
                    .addKeyValue("peer", node)
                    .log(
                            "{} uses the {} name {} without a scope, and its application is not known, so this node"
                                    + " shares its names with it. That is expected during a rolling update of this"
                                    + " application. If it runs another one, set its spring.application.name",
                            node,
                            kind.word(),
                            name);
        }
    }

    /** From now on exactly these other applications use that name too. */
    public synchronized void replace(Kind kind, String name, Set<String> applications) {
        known.removeIf(conflict -> conflict.kind() == kind
                && conflict.name().equals(name)
                && !applications.contains(conflict.application()));
        applications.forEach(application -> report(kind, name, application));
    }

    /** The conflicts, ordered by kind and name. */
    public synchronized List<NameConflict> list() {
        return List.copyOf(known);
    }
}
