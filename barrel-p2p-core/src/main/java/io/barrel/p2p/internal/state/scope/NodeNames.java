package io.barrel.p2p.internal.state.scope;

import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Reads the application of a node from its name, for members that do not publish it and for stored jobs of release 2.
 * This works where nodes are named after their application, as they are by default. Stateless; any thread.
 */
public final class NodeNames {

    /** What follows the application in a derived name, and in the name of a pod of a StatefulSet. */
    private static final Pattern INSTANCE = Pattern.compile("-([0-9a-f]{8}|[0-9]+)$");

    /** The beginning of a derived name if the application has no name. */
    private static final String NAMELESS = "node";

    private NodeNames() {}

    /**
     * The scope of another node. Its application is unknown unless the name of this node shows that nodes are named
     * after their application, and the other name is either the same or clearly different.
     *
     * @param local the scope of this node
     */
    public static Scope scopeOf(NodeId other, NodeId self, Scope local) {
        String application = local.application().map(NodeNames::asInNodeName).orElse(null);
        if (application == null) {
            return Scope.NONE;
        }
        String theirs = withoutInstance(other);
        if (theirs.equalsIgnoreCase(application)) {
            return Scope.of(local.application().orElseThrow(), null);
        }
        boolean differs = withoutInstance(self).equalsIgnoreCase(application)
                && !theirs.equals(NAMELESS)
                && Scope.isValid(theirs)
                && !overlap(theirs, application);
        return differs ? Scope.of(theirs, null) : Scope.NONE;
    }

    private static boolean overlap(String one, String other) {
        String a = one.toLowerCase(Locale.ROOT);
        String b = other.toLowerCase(Locale.ROOT);
        return a.contains(b) || b.contains(a);
    }

    private static String withoutInstance(NodeId node) {
        String name = node.value();
        return INSTANCE.matcher(name.substring(0, name.indexOf('@'))).replaceFirst("");
    }

    private static String asInNodeName(String application) {
        return application.replaceAll("[^A-Za-z0-9_.-]", "-");
    }
}
