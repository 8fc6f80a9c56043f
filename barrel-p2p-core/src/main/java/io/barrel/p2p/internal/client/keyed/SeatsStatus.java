package io.barrel.p2p.internal.client.keyed;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.keyed.KeyedMachine;
import java.util.Map;
import java.util.TreeMap;

/**
 * The seats of locks or of buckets, as this node knows them.
 *
 * @param owners how many seats each node has
 * @param unowned how many have no owner
 * @param served how many this node serves, which includes those whose successor has not asked yet
 */
public record SeatsStatus(Map<String, Integer> owners, int unowned, int served) {

    static SeatsStatus of(KeyedDriver<?> driver) {
        GroupView view = driver.view();
        Map<String, Integer> owners = new TreeMap<>();
        int unowned = 0;
        for (int seat = 0; seat < KeyedMachine.SEATS; seat++) {
            Fence holder = view.holder(seat);
            if (holder == null) {
                unowned++;
            } else {
                owners.merge(holder.holder().value(), 1, Integer::sum);
            }
        }
        return new SeatsStatus(owners, unowned, (int) driver.read(KeyedMachine::openSeats));
    }
}
