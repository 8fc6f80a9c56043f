package io.barrel.p2p.engine;

import io.barrel.p2p.replica.PartConfig;

/**
 * Lets a node adopt the stored data of another cluster name or cookie, in its data directory and in its database.
 * Immutable.
 *
 * @since 0.1.0+10
 */
public final class AdoptionConfig implements PartConfig {

    private final String formerOwner;

    private AdoptionConfig(String formerOwner) {
        this.formerOwner = formerOwner;
    }

    /**
     * Adopts the data of one former owner, and no other data.
     *
     * @param formerOwner as the failed start or the problem {@code foreign_data} shows it, such as {@code shop/3fa2}. A
     *     text that names no owner of the stored data has no effect.
     */
    public static AdoptionConfig of(String formerOwner) {
        return new AdoptionConfig(formerOwner);
    }

    /** The owner whose data the node adopts: a cluster name, a slash, and the checksum of a cookie. */
    public String formerOwner() {
        return formerOwner;
    }
}
