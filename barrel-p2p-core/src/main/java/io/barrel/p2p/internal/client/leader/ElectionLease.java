package io.barrel.p2p.internal.client.leader;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.lease.LeaseKeeper;
import io.barrel.p2p.internal.client.lease.Leases;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the lease of an exclusive election while this node is its chosen candidate.
 *
 * <p>It runs on the loop, unless noted. Other threads only release the lease, through the volatile fields.
 */
final class ElectionLease {

    private final String name;
    private final String group;
    private final Claims claims;
    private final Leases leases;
    private final LeaderVacancy vacancy;
    private final Runnable onExpired;
    private volatile @Nullable LeaseKeeper keeper;
    private volatile boolean withdrawn;

    /** The fence of the seat, which changes when it is granted. */
    private @Nullable Fence seat;

    /** Creates a lease; {@code onExpired} ends the leadership. */
    ElectionLease(
            String election, String group, Claims claims, Leases leases, LeaderVacancy vacancy, Runnable onExpired) {
        this.name = "election:" + election;
        this.group = group;
        this.claims = claims;
        this.leases = leases;
        this.vacancy = vacancy;
        this.onExpired = onExpired;
    }

    void onChosen(Fence chosen) {
        release();
        seat = chosen;
        keeper = leases.keep(name, chosen.term(), new LeaseKeeper.Listener() {
            @Override
            public void onAcquired(long term) {
                claims.leased(group, 0, chosen, term);
            }

            @Override
            public void onLost() {
                onExpired.run();
                declineSeat();
            }

            @Override
            public void onUnreachable() {
                leases.giveWay(group);
            }

            @Override
            public void onHeldByNonMember(boolean held) {
                vacancy.setLedByNonMember(held);
            }
        });
        if (withdrawn) {
            release();
        }
    }

    /** Returns the lease under which this node leads; null if it has ended meanwhile, and then gives the seat up. */
    @Nullable
    LeaseKeeper onGranted(Fence granted) {
        seat = granted;
        LeaseKeeper lease = keeper;
        if (lease != null && lease.isHeld()) {
            return lease;
        }
        declineSeat();
        return null;
    }

    private void declineSeat() {
        if (seat != null) {
            claims.decline(group, 0, seat, 0);
        }
    }

    /** Releases the lease, or stops asking for it. Any thread. */
    void release() {
        LeaseKeeper lease = keeper;
        if (lease != null) {
            lease.close();
            vacancy.setLedByNonMember(false);
        }
    }

    /** As {@link #release}, for good. Any thread. */
    void withdraw() {
        withdrawn = true;
        release();
    }
}
