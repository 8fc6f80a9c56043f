package io.barrel.p2p.revocation;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.Replica;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaEnvelope;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.ReplicatedPart;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Replicates revocations (docs/protocol.md, Revocation): a grow-only replica of those that this node honours. A
 * revocation is in the node's registry before any event or broadcast reports it.
 *
 * <p>It has no thread, no clock and no socket. Not safe for use by several threads, and not re-entrant: its effects must not call
 * {@link #handle}.
 */
public final class RevocationReplica implements ReplicatedPart {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:revocations";

    private final RevocationBook book;
    private final Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects;
    private final Replica replica;
    private final CheckBudget budget = new CheckBudget();
    private @Nullable NodeId sender;
    private boolean issuing;
    private long now;

    /**
     * Creates a replica with the revocations of the registry.
     *
     * @param book gets new revocations
     * @param config parameters of anti-entropy
     * @param random the only source of randomness
     * @param effects through which it acts
     */
    public RevocationReplica(
            RevocationBook book,
            ReplicaConfig config,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects) {
        this.book = book;
        this.effects = effects;
        this.replica = new Replica(
                config, new RevocationPolicy(book, this::held, this::mayCheck), random, effects.nested(this::carryOut));
        this.replica.install(book.entries());
    }

    private @Nullable ReplicaEntry held(ByteString key) {
        return replica.get(key);
    }

    private boolean mayCheck() {
        return budget.take(sender, now);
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

    @Override
    public boolean hasCompared() {
        return replica.sessionsCompleted() > 0;
    }

    @Override
    public void handle(PartInput input, long when) {
        now = when;
        sender = input instanceof ReplicaInput.Received received ? received.from() : null;
        if (input instanceof ReplicaInput of) {
            replica.handle(of, now);
        } else if (input instanceof PartInput.Told told) {
            Revoke command = (Revoke) told.command();
            issue(command.revocation().signed());
            effects.emit(new PartOutput.Answered(command, Answer.DONE));
        } else if (input instanceof PartInput.MemberChanged
                || input instanceof PartInput.Reincarnated
                || input instanceof PartInput.KeepTombstones
                || input instanceof PartInput.Notified
                || input instanceof PartInput.Woken
                || input instanceof PartInput.Leaving) {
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

    private void carryOut(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changed) {
            if (changed.after() != null) {
                taken(changed.after());
            }
        } else if (output instanceof PartOutput of) {
            effects.emit(of);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            effects.emit(new PartOutput.Refused(refused.from(), "a revocation", refused.refusal()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void taken(ReplicaEntry entry) {
        SignedRevocation revocation = RevocationCodec.decode(entry);
        if (book.take(revocation, issuing)) {
            effects.emit(new PartOutput.Emit(
                    new NodeRevoked(revocation.node(), revocation.issuer(), ReasonText.decode(revocation.reason()))));
        }
    }
}
