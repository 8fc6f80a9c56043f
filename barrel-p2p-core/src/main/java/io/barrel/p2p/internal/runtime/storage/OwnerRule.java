package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.AdoptionConfig;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.disk.DataOwner;

/**
 * Whose stored data a node may use (docs/contributing/protocol.md, The owner of stored data).
 *
 * @param self the owner that this node records
 */
record OwnerRule(BarrelP2pConfig config, DataOwner self) {

    OwnerRule(BarrelP2pConfig config) {
        this(config, DataOwner.of(config.clusterName(), config.auth()));
    }

    boolean isEnabled() {
        return !config.parts().contains(NoOwnerCheck.INSTANCE);
    }

    boolean hasOtherName(DataOwner former) {
        return !former.clusterName().equals(self.clusterName());
    }

    boolean hasOtherSecret(DataOwner former) {
        return !former.sharesCookieWith(config.auth()) && !former.hasNoSecret();
    }

    /** Whether the settings let this node take the data of that owner, whatever its name and cookie. */
    boolean mayAdopt(DataOwner former) {
        return !isEnabled()
                || PartConfigs.find(config.parts(), AdoptionConfig.class)
                        .filter(adoption -> former.hasId(adoption.formerOwner()))
                        .isPresent();
    }

    /** Whether the data of that owner must not be used until a member accepts this node. */
    boolean isForeign(DataOwner former) {
        return hasOtherSecret(former) && !mayAdopt(former);
    }

    static String adoptionProperty(DataOwner former) {
        return "barrel.p2p.adopt-data-of=" + former.id();
    }

    static Problem problem(String subject, String what, DataOwner former, String separate) {
        return ProblemCode.FOREIGN_DATA.error(
                subject,
                what + " belong to another cookie (" + former.id() + "). This node does not use them, and stays"
                        + " unready, until a member that has a copy of the same data accepts it.",
                "Correct barrel.p2p.cookie, or add the former one to barrel.p2p.previous-cookies. If the data is that"
                        + " of another environment, " + separate + ". To take it over, with its pending reminders,"
                        + " start once with " + adoptionProperty(former) + ".");
    }
}
