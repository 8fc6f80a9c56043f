package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.Replica;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Replicates revocations (docs/contributing/protocol.md, Revocation): a grow-only replica of those that this node
 * honours. A revocation is in the node's registry before any event or broadcast reports it.
 *
 * <p>It has no thread, no clock and no socket. Not safe for use by several threads, and not re-entrant: its effects
 * must not call {@link #handle}.
 */
public final class RevocationReplica implements ReplicatedState {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:revocations";

    private final RevocationRegistry registry;
    private final Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects;
    private final Replica replica;
    private final SignatureRateLimiter rateLimiter = new SignatureRateLimiter();
    private @Nullable NodeId sender;
    private boolean issuing;
    private long now;

    /**
     * Creates a replica with the revocations of the registry.
     *
     * @param registry gets new revocations
     * @param config parameters of anti-entropy
     * @param random the only source of randomness
     * @param effects through which it acts
     */
    public RevocationReplica(
            RevocationRegistry registry,
            ReplicaConfig config,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        this.registry = registry;
        this.effects = effects;
        this.replica = new Replica(
                config,
                new RevocationPolicy(registry, this::held, this::mayCheck),
                random,
                effects.nested(this::onReplicaOutput));
        this.replica.install(registry.entries());
    }

    private @Nullable ReplicaEntry held(ByteString key) {
        return replica.get(key);
    }

    private boolean mayCheck() {
        return rateLimiter.tryAcquire(sender, now);
    }

    /** Equal on nodes that hold the same. */
    public long digest() {
        return replica.digest();
    }

    /** How many revocations it holds. */
    public int size() {
        return replica.size();
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Whether a sync session with another node has completed: what is missing here is then missing there, too. */
    public boolean hasCompletedSync() {
        return replica.sessionsCompleted() > 0;
    }

    @Override
    public void handle(StateInput input, long when) {
        now = when;
        sender = input instanceof ReplicaInput.Received received ? received.from() : null;
        if (input instanceof ReplicaInput replicaInput) {
            replica.handle(replicaInput, now);
        } else if (input instanceof StateInput.Execute submitted) {
            Revoke command = (Revoke) submitted.command();
            issue(command.revocation());
            effects.emit(new StateOutput.CommandCompleted(command, CommandResult.DONE));
        } else if (input instanceof StateInput.MemberChanged
                || input instanceof StateInput.IncarnationChanged
                || input instanceof StateInput.KeepTombstones
                || input instanceof StateInput.Notified
                || input instanceof StateInput.WakeUp
                || input instanceof StateInput.Leaving) {
            // A revocation does not depend on which members are alive.
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void issue(SignedRevocation revocation) {
        issuing = true;
        try {
            replica.handle(new ReplicaInput.Put(RevocationCodec.encode(revocation)), now);
        } finally {
            issuing = false;
        }
    }

    private void onReplicaOutput(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changed) {
            if (changed.after() != null) {
                onEntry(changed.after());
            }
        } else if (output instanceof StateOutput stateOutput) {
            effects.emit(stateOutput);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            effects.emit(new RefusedUpdate(refused.from(), "a revocation", refused.refusal()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void onEntry(ReplicaEntry entry) {
        SignedRevocation revocation = RevocationCodec.decode(entry);
        if (registry.add(revocation, issuing)) {
            effects.emit(new StateOutput.Emit(
                    new NodeRevoked(revocation.node(), revocation.issuer(), ReasonText.decode(revocation.reason()))));
        }
    }
}
