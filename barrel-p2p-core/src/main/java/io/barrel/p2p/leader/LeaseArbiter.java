package io.barrel.p2p.leader;

import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Grants the leases of {@link Guarantee#EXCLUSIVE}: a store outside the cluster with atomic updates and a clock of its
 * own. All nodes must use the same one. Pass it to {@link LeaseConfig.Builder#arbiter}, or make it a Spring bean.
 *
 * <p>Two requests are for the same lease if their names are equal and their scopes {@linkplain
 * io.barrel.p2p.scope.Scope#shares share} names. An arbiter that serves one application may ignore the scope.
 *
 * <p>Methods are called on threads of the node, several at once, and may block. A call that throws, fails or takes more
 * than a third of {@link LeaseConfig#duration} counts as not answered. It may still take effect later, in any order.
 */
public interface LeaseArbiter {

    /**
     * Grants the lease unless it is held. It is then held for the duration of the request, counted by the arbiter's
     * clock from some moment after this call began.
     *
     * @param minimumTerm greater than 0
     * @return the term of the holder's fencing token: at least {@code minimumTerm}, and greater than all earlier terms
     *     of this lease. Empty if the lease is held
     */
    CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm);

    /**
     * Extends the lease so that it expires after the duration of the request, counted as in {@link #acquire}, if its
     * holder still has it.
     *
     * @return false, without any change, if the lease has expired, was released or has another holder
     */
    CompletionStage<Boolean> renew(LeaseRequest request);

    /** Ends the lease if the holder of the request has it, and otherwise does nothing. Its term is remembered. */
    CompletionStage<Void> release(LeaseRequest request);
}
