package io.barrel.p2p.internal.client;

import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.membership.Views;
import java.util.concurrent.CompletionStage;

/** What {@link MembershipClient} needs from a running node. Any thread. */
public interface MembershipPort {

    /** The current views. */
    Views views();

    /** As {@link Membership#join}. */
    CompletionStage<Views> join(ContactSpec contact);

    /** The application joins by itself, and so is likely to do that after its next start too. */
    void expectJoinAtNextStart();

    /** As {@link Membership#leave}. */
    CompletionStage<Views> leave();
}
