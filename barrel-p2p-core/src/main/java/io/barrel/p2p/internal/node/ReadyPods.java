package io.barrel.p2p.internal.node;

import java.util.HashSet;
import java.util.Set;

/**
 * What DNS says about the other pods, if the node has a name for the ready ones.
 *
 * @param listsSelf whether the DNS name of the peers lists this node; if not, DNS may be failing, and an empty answer
 *     for the ready pods proves nothing
 * @param unreached the addresses under the DNS name of the peers that belong to no live member
 * @param ready the addresses of the other pods that are ready
 * @param isReady whether this node is listed as ready
 */
public record ReadyPods(boolean listsSelf, Set<String> unreached, Set<String> ready, boolean isReady) {

    /** Before the first answer. */
    static final ReadyPods UNKNOWN = new ReadyPods(false, Set.of(), Set.of(), false);

    /** Compares resolved addresses. One that only the ready name lists is no pod, but a wildcard record. */
    public static ReadyPods of(Set<String> self, Set<String> members, Set<String> peers, Set<String> ready) {
        Set<String> others = new HashSet<>(peers);
        boolean listsSelf = others.removeAll(self);
        Set<String> readyOthers = new HashSet<>(ready);
        boolean isReady = readyOthers.removeAll(self);
        readyOthers.removeIf(address -> listsSelf && !peers.contains(address));
        others.removeAll(members);
        return new ReadyPods(listsSelf, others, readyOthers, isReady);
    }

    /** Whether it is certain that no other pod was ready when DNS last looked. */
    public boolean isIdle() {
        return listsSelf && ready.isEmpty();
    }

    /** Whether a ready pod may be no member. A pod without a probe is listed as ready while it waits itself. */
    boolean hasUnreachedReadyPod() {
        return ready.stream().anyMatch(address -> !listsSelf || unreached.contains(address));
    }
}
