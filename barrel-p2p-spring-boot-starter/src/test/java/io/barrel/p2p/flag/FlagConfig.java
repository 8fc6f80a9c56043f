package io.barrel.p2p.flag;

import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.replica.PartConfig;

/** Options of the flags. Made by {@link #builder()}. */
public final class FlagConfig implements PartConfig {

    /** What docs/reference/configuration.md lists. */
    public static final FlagConfig DEFAULT = builder().build();

    private final int maxRaised;

    private FlagConfig(int maxRaised) {
        ConfigChecks.range("flag.max-raised", maxRaised, 1, 10_000);
        this.maxRaised = maxRaised;
    }

    /** Most flags that this node has raised at a time, 1 to 10,000. */
    public int maxRaised() {
        return maxRaised;
    }

    /** A builder that starts from the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** Makes a {@link FlagConfig}. For one thread. */
    public static final class Builder {

        private int maxRaised = 100;

        private Builder() {}

        /** Sets {@link FlagConfig#maxRaised}. */
        public Builder maxRaised(int maxRaised) {
            this.maxRaised = maxRaised;
            return this;
        }

        /**
         * Creates a configuration.
         *
         * @throws io.barrel.p2p.error.InvalidConfigurationException naming the property, its value and the range
         */
        public FlagConfig build() {
            return new FlagConfig(maxRaised);
        }
    }
}
