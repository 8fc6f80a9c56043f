package io.barrel.p2p.transport;

import io.barrel.p2p.replica.PartConfig;

/** Parameters of the paths of a node. Immutable; created by {@link #builder()}. */
public final class PathConfig implements PartConfig {

    /** The defaults. */
    public static final PathConfig DEFAULT = builder().build();

    private final boolean autoMigrate;

    private PathConfig(Builder from) {
        this.autoMigrate = from.autoMigrate;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Whether the links that this node has opened continue from another address when those of its host change. If not,
     * each keeps the address that it began with. When the host loses that address, the link counts as lost, and the
     * node is dialled again.
     */
    public boolean autoMigrate() {
        return autoMigrate;
    }

    /** Builds a {@link PathConfig}. Not thread-safe. */
    public static final class Builder {

        private boolean autoMigrate = true;

        private Builder() {}

        /** Sets {@link PathConfig#autoMigrate}; true if not set. */
        public Builder autoMigrate(boolean autoMigrate) {
            this.autoMigrate = autoMigrate;
            return this;
        }

        /** Creates the configuration. */
        public PathConfig build() {
            return new PathConfig(this);
        }
    }
}
