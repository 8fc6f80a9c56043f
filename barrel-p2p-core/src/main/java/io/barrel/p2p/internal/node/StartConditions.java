package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.replica.LastMembers;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a node knows at its start, for the {@link StartRule}.
 *
 * @param recorded what its data directory says about its members; empty if it says nothing
 * @param hasServed whether it has been in service with that directory
 * @param joinedManually whether the application called {@code Membership.join} in the node's last run
 * @param usesReadyName whether {@link ReadyPods} will arrive
 * @param dataUse may change while the node starts
 */
public record StartConditions(
        Optional<LastMembers> recorded,
        boolean hasServed,
        boolean joinedManually,
        Exemption exemption,
        boolean usesReadyName,
        Supplier<DataUse> dataUse) {

    /** How far the configuration exempts a node from the rule. */
    public enum Exemption {
        NONE,
        /** It does not wait, but is in service only when it has passed the rule. */
        FROM_WAITING,
        /** Its peers are exempt too, so it is in service as soon as it is synchronized. */
        FROM_RULE
    }
}
