package io.barrel.p2p.map;

import io.barrel.p2p.internal.base.InternalApi;

/** The number of entries of a map, according to one node. Immutable. */
public final class MapStatus {

    private final String name;
    private final int entries;
    private final int hidden;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public MapStatus(String name, int entries, int hidden) {
        this.name = name;
        this.entries = entries;
        this.hidden = hidden;
    }

    /** Its name. */
    public String name() {
        return name;
    }

    /** How many keys have a value. */
    public int entries() {
        return entries;
    }

    /**
     * How many more keys have a value that only a later version of Barrel P2P understands. This node keeps them for
     * others.
     */
    public int hidden() {
        return hidden;
    }
}
