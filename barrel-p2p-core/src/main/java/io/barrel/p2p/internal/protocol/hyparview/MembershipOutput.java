package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.event.P2pEvent;

/** An action that the membership machine asks for. */
public sealed interface MembershipOutput {

    /** Search for a contact; ends in {@link MembershipInput.ContactReached} or {@link MembershipInput.NoContact}. */
    record JoinThroughSeed() implements MembershipOutput {}

    /**
     * Search for a contact that the machine does not {@link HyParView#knows know}; ends in
     * {@link MembershipInput.ContactReached}, or without an input if there is none.
     */
    record JoinThroughUnknownSeed() implements MembershipOutput {}

    /**
     * Publish an event. The views have changed already.
     *
     * @param event the event
     */
    record Emit(P2pEvent event) implements MembershipOutput {}
}
