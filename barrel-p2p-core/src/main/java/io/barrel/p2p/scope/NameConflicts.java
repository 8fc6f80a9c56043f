package io.barrel.p2p.scope;

import io.barrel.p2p.scope.NameConflict.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@linkplain NameConflict conflicts} that a node has found. Logs each when it is new. Any thread. */
public final class NameConflicts {

    /** Further conflicts are neither kept nor logged: the fix is the same for all. */
    static final int MOST = 100;

    private static final Logger log = LoggerFactory.getLogger(NameConflicts.class);

    private final Scope scope;
    private final Set<NameConflict> known = new TreeSet<>(Comparator.comparing(NameConflict::kind)
            .thenComparing(NameConflict::name)
            .thenComparing(NameConflict::application));

    /** Creates it without conflicts, for a node with that scope. */
    public NameConflicts(Scope scope) {
        this.scope = scope;
    }

    /** Another application uses that name too. */
    public synchronized void report(Kind kind, String name, String application) {
        if (known.size() < MOST && known.add(new NameConflict(kind, name, application))) {
            log.atWarn()
                    .addKeyValue("kind", kind.word())
                    .addKeyValue("conflictingName", name)
                    .addKeyValue("otherApplication", application)
                    .log(
                            "The applications {} and {} both use the {} name {}, so they share it, and the code of one may"
                                    + " never run. Set barrel.p2p.scope=application in both to keep their names apart,"
                                    + " or the same other word to share them on purpose",
                            scope.application().orElse("of this node"),
                            application,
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
