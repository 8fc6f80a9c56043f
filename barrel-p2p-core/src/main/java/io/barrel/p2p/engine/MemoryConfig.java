package io.barrel.p2p.engine;

import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.replica.PartConfig;
import java.util.List;

/**
 * How much of the JVM's heap messages and broadcasts may use in total while they are queued, handled or cached, and how
 * much maps and reminders may use. Immutable; created by {@link #builder()}.
 */
public final class MemoryConfig implements PartConfig {

    /** The defaults that docs/reference/configuration.md lists. */
    public static final MemoryConfig DEFAULT = builder().build();

    private final int heapPercent;
    private final int dataPercent;

    private MemoryConfig(Builder from) {
        this.heapPercent = from.heapPercent;
        this.dataPercent = from.dataPercent;
    }

    /** The {@code MemoryConfig} in {@code parts}; the defaults if there is none. */
    public static MemoryConfig of(List<PartConfig> parts) {
        return PartConfigs.find(parts, MemoryConfig.class).orElse(DEFAULT);
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** The share of the JVM's maximum heap, in percent. */
    public int heapPercent() {
        return heapPercent;
    }

    /**
     * The share of the maximum heap for the values of maps and reminders, in percent. Beyond it this node refuses
     * writes, and a quarter beyond it the entries of other nodes. Tombstones may take half as much in addition, and
     * borrow unused heap of this share while a member may have missed them.
     */
    public int dataPercent() {
        return dataPercent;
    }

    /** Builds a {@link MemoryConfig}. Not thread-safe. */
    public static final class Builder {

        private int heapPercent = NodeMemory.DEFAULT_PERCENT;

        private int dataPercent = NodeMemory.DEFAULT_DATA_PERCENT;

        private Builder() {}

        /** Sets {@link MemoryConfig#dataPercent}, 5 to 80; 40 if not set. */
        public Builder dataPercent(int dataPercent) {
            this.dataPercent = dataPercent;
            return this;
        }

        /** Sets {@link MemoryConfig#heapPercent}, 5 to 90; 60 if not set. */
        public Builder heapPercent(int heapPercent) {
            this.heapPercent = heapPercent;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws io.barrel.p2p.error.InvalidConfigurationException naming the property, its value and the range
         */
        public MemoryConfig build() {
            ConfigChecks.range("memory.heap-percent", heapPercent, 5, 90);
            ConfigChecks.range("memory.data-percent", dataPercent, 5, 80);
            return new MemoryConfig(this);
        }
    }
}
