package io.barrel.p2p.spring.boot.internal.local;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.state.scope.NodeNames;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.scope.Scope;

/** Tells other instances of this application from other applications in the cluster. */
public final class OtherInstances {

    /** The key of the application's name in a node's metadata. */
    public static final String KEY = "application";

    private OtherInstances() {}

    static boolean exist(BarrelP2p node) {
        return node.node()
                .flatMap(running -> node.roster().member(running.self().node()))
                .filter(self -> node.roster().members().stream().anyMatch(other -> isOne(other, self, node.scope())))
                .isPresent();
    }

    static boolean isOne(Member other, Member self, Scope scope) {
        if (other.node().equals(self.node())
                || other.status() == MemberStatus.DEAD
                || other.status() == MemberStatus.LEFT) {
            return false;
        }
        String own = self.metadata().get(KEY);
        String theirs = other.metadata().get(KEY);
        if (theirs != null) {
            return theirs.equals(own);
        }
        // The other application has no name, or replaces its metadata. It may be this application if this node
        // publishes no name either.
        Scope named = NodeNames.scopeOf(other.node(), self.node(), scope);
        return own == null
                ? !scope.isOtherApplication(named)
                : scope.application().equals(named.application());
    }
}
