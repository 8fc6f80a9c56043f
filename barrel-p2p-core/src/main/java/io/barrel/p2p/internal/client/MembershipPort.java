package io.barrel.p2p.internal.client;

import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.membership.Views;
import java.util.concurrent.CompletionStage;

/**
 * What {@link MembershipClient} needs from a running node. Any thread.
 *
 * @param <C> a contact, whose type this package does not know
 */
public interface MembershipPort<C> {

    /** The current views. */
    Views views();

    /** As {@link Membership#join}. */
    CompletionStage<Views> join(C contact);

    /** As {@link Membership#leave}. */
    CompletionStage<Views> leave();
}
