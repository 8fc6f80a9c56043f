package io.barrel.p2p.leader;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.replica.PartConfig;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The leases of {@link Guarantee#EXCLUSIVE}. Pass it to {@code BarrelP2pConfig.Builder.with}. Immutable; created by
 * {@link #builder()}.
 */
public final class LeaseConfig implements PartConfig {

    /** No arbiter, so nothing can be exclusive. */
    public static final LeaseConfig DEFAULT = builder().build();

    private final @Nullable LeaseArbiter arbiter;
    private final Duration duration;
    private final Guarantee lockGuarantee;
    private final boolean always;
    private final boolean withDatabase;

    private LeaseConfig(Builder from) {
        this.arbiter = from.arbiter;
        this.duration = from.duration;
        this.lockGuarantee = from.always ? Guarantee.EXCLUSIVE : from.lockGuarantee;
        this.always = from.always;
        this.withDatabase = from.withDatabase && from.arbiter != null;
    }

    /** Starts with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** The arbiter that grants the leases; empty if there is none. */
    public Optional<LeaseArbiter> arbiter() {
        return Optional.ofNullable(arbiter);
    }

    /**
     * How long the lease of an election or a job lasts, and so how long a successor may have to wait after a crash. The
     * holder renews it after a third of this time, and stops after four fifths without a renewal.
     */
    public Duration duration() {
        return duration;
    }

    /** The guarantee of ShedLock's locks. */
    public Guarantee lockGuarantee() {
        return lockGuarantee;
    }

    /**
     * Not API. Whether every election, job, lock and topic of reminders takes a lease.
     *
     * @hidden
     */
    @InternalApi
    public boolean always() {
        return always;
    }

    /**
     * Not API. Whether the nodes share a database and an arbiter, so that the scope can have a lease.
     *
     * @hidden
     */
    @InternalApi
    public boolean withDatabase() {
        return withDatabase;
    }

    /**
     * Not API. Throws an {@link InvalidConfigurationException} for that property unless a node can give the guarantee.
     *
     * @hidden
     */
    @InternalApi
    public void require(String property, Guarantee guarantee) {
        if (guarantee == Guarantee.EXCLUSIVE && arbiter == null) {
            throw new InvalidConfigurationException(
                    property,
                    guarantee,
                    "needs an arbiter for its leases. Set barrel.p2p.jdbc.enabled=true and leave"
                            + " barrel.p2p.jdbc.lease.enabled on, or supply a LeaseArbiter as a bean or in a LeaseConfig");
        }
    }

    /** Builds a {@link LeaseConfig}. Not thread-safe. */
    public static final class Builder {

        private @Nullable LeaseArbiter arbiter;

        /** As in the leader election of Kubernetes. */
        private Duration duration = Duration.ofSeconds(15);

        private Guarantee lockGuarantee = Guarantee.BEST_EFFORT;
        private boolean always;
        private boolean withDatabase;

        private Builder() {}

        /** Sets {@link LeaseConfig#arbiter}; none if null or not set. */
        public Builder arbiter(@Nullable LeaseArbiter arbiter) {
            this.arbiter = arbiter;
            return this;
        }

        /** Sets {@link LeaseConfig#duration}, 1 s to 10 min; 15 s if not set. Nodes may differ in it. */
        public Builder duration(Duration duration) {
            this.duration = duration;
            return this;
        }

        /** Sets {@link LeaseConfig#lockGuarantee}; {@link Guarantee#BEST_EFFORT} if not set. */
        public Builder lockGuarantee(Guarantee lockGuarantee) {
            this.lockGuarantee = lockGuarantee;
            return this;
        }

        /**
         * Not API. It needs an arbiter and a shared store.
         *
         * @hidden
         */
        @InternalApi
        public Builder always(boolean always) {
            this.always = always;
            return this;
        }

        /**
         * Not API. It has no effect without an arbiter.
         *
         * @hidden
         */
        @InternalApi
        public Builder withDatabase(boolean withDatabase) {
            this.withDatabase = withDatabase;
            return this;
        }

        /**
         * Creates the configuration.
         *
         * @throws InvalidConfigurationException if the duration is out of range, or exclusive locks lack an arbiter
         */
        public LeaseConfig build() {
            ConfigChecks.range("lease.duration", duration, Duration.ofSeconds(1), Duration.ofMinutes(10));
            LeaseConfig config = new LeaseConfig(this);
            config.require("shedlock.guarantee", lockGuarantee);
            return config;
        }
    }
}
