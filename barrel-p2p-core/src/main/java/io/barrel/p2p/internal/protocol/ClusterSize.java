package io.barrel.p2p.internal.protocol;

/** The sizes of a cluster at which the protocols change their behaviour. */
public final class ClusterSize {

    /**
     * Up to this many members, most nodes have links to each other, and broadcasts and repairs cost little. Such a
     * cluster does without the rules that save work in a large one.
     */
    public static final int SMALL = 16;

    private ClusterSize() {}
}
