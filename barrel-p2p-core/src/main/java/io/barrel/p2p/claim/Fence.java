package io.barrel.p2p.claim;

import io.barrel.p2p.wire.NodeId;
import java.util.Comparator;

/**
 * A fencing token: distinguishes successive holders of a leadership or a partition. Each holder has a greater token
 * than all earlier ones that it knows of. A resource that remembers the greatest token it has seen can refuse former
 * holders.
 *
 * @param term increases with each holder; a timestamp of the holder's clock, greater than 0
 * @param holder the node that holds it; its name breaks ties between equal terms
 */
public record Fence(long term, NodeId holder) implements Comparable<Fence> {

    private static final Comparator<Fence> ORDER =
            Comparator.comparingLong(Fence::term).thenComparing(Fence::holder);

    /**
     * Checks the term.
     *
     * @throws IllegalArgumentException if it is not greater than 0
     */
    public Fence {
        if (term <= 0) {
            throw new IllegalArgumentException("A term is greater than 0, found " + term);
        }
    }

    /** Compares by term, then by the name of the holder. */
    @Override
    public int compareTo(Fence other) {
        return ORDER.compare(this, other);
    }
}
