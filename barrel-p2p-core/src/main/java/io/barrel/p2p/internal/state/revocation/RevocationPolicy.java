package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which revocations of other nodes are accepted: those that count on this node, if their signature is valid.
 * Others are ignored silently, and their signature is not checked. Cheap checks come first, so that a hostile member
 * cannot cause much work.
 */
final class RevocationPolicy implements ReplicaPolicy {

    private final RevocationRegistry registry;
    private final Function<ByteString, @Nullable ReplicaEntry> held;
    private final BooleanSupplier mayCheck;

    /**
     * A policy.
     *
     * @param held returns the present entry of the replica with a key
     * @param mayCheck whether one more signature may be checked now
     */
    RevocationPolicy(
            RevocationRegistry registry, Function<ByteString, @Nullable ReplicaEntry> held, BooleanSupplier mayCheck) {
        this.registry = registry;
        this.held = held;
        this.mayCheck = mayCheck;
    }

    @Override
    public Optional<Refusal> refusal(ReplicaEntry entry) {
        try {
            if (!registry.honours(entry.key())) {
                return Optional.empty();
            }
            ReplicaEntry known = held.apply(entry.key());
            if (known != null && known.compareTo(entry) >= 0) {
                return Optional.empty();
            }
            SignedRevocation revocation = RevocationCodec.decode(entry);
            if (known == null && registry.size() >= Revocations.MAX_REVOCATIONS) {
                return Optional.of(Refusal.FULL);
            }
            if (!mayCheck.getAsBoolean()) {
                return Optional.of(Refusal.BUSY);
            }
            return revocation.isSignedFor(registry.cluster()) ? Optional.empty() : Optional.of(Refusal.FORGED);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
    }

    /** Revocations do not expire. */
    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        return false;
    }

    /** A revocation that does not count on this node is ignored like an expired entry. */
    @Override
    public boolean isExpired(ReplicaEntry entry) {
        return !registry.honours(entry.key());
    }
}
