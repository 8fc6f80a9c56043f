package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.base.error.ProcessLimit;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.internal.state.revocation.Revoke;
import io.barrel.p2p.internal.state.revocation.SignedRevocation;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Issues and persists revocations, and lifts them when an operator pins a key. Any thread. */
public final class RevocationManager implements Revocations {

    private static final int MAX_PENDING = 64;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.access.Revoking");

    private final RevocationRegistry registry;
    private final RevocationFile file;
    private final Problems problems;
    private final TrustStore trust;
    private final Supplier<NodeIdentity> identity;
    private final Clock clock;
    private final Executor disk;
    private final Consumer<NodeInput> machine;
    private final LoopCallQueue requests;
    private final InFlightLimit limit = new InFlightLimit("revocations", MAX_PENDING);

    /**
     * Revocations of a node.
     *
     * @param registry what is revoked
     * @param file where that is kept
     * @param trust the pins
     * @param identity the identity that signs revocations
     * @param disk writes; tasks may block
     * @param requests the queue of calls to the loop
     * @param machine takes inputs, on the loop
     */
    public RevocationManager(
            RevocationRegistry registry,
            RevocationFile file,
            TrustStore trust,
            Supplier<NodeIdentity> identity,
            Clock clock,
            Executor disk,
            LoopCallQueue requests,
            Consumer<NodeInput> machine,
            Problems problems) {
        this.problems = problems;
        this.registry = registry;
        this.file = file;
        this.trust = trust;
        this.identity = identity;
        this.clock = clock;
        this.disk = disk;
        this.machine = machine;
        this.requests = requests;
    }

    @Override
    public List<Revocation> all() {
        return registry.all();
    }

    @Override
    public boolean isRevoked(NodeId node) {
        return registry.isNodeRevoked(node);
    }

    @Override
    public CompletionStage<Revocation> revoke(NodeId node, String reason) {
        SignedRevocation sealed;
        try {
            sealed = registry.issue(identity.get(), node, keysOf(node), reason, clock.millis());
        } catch (IllegalStateException full) {
            return CompletableFuture.failedFuture(full);
        }
        return requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        request -> {
                            machine.accept(new NodeInput.Execute(new Revoke(sealed)));
                            write(sealed.toRevocation(Revocation.Effect.IN_FORCE), request);
                        },
                        full -> new IllegalStateException("Cannot revoke " + node + ": " + full + ", try again later"),
                        () -> new IllegalStateException("The node stopped before the revocation was written")));
    }

    /** Every present and former key of a peer that this node knows: all are revoked with the peer's name. */
    private List<String> keysOf(NodeId node) {
        return trust.find(node).map(RevocationManager::keysOf).orElse(List.of());
    }

    private static List<String> keysOf(Pin pin) {
        List<String> keys = new ArrayList<>(pin.predecessors());
        keys.add(pin.publicKey().fingerprint());
        return keys;
    }

    private void write(Revocation revocation, LoopCall<Revocation> request) {
        try {
            disk.execute(() -> {
                try {
                    write();
                    requests.post(() -> request.complete(revocation));
                } catch (IOException e) {
                    requests.post(() -> request.fail(writeFailure(e)));
                }
            });
        } catch (RejectedExecutionException e) {
            IOException why = new IOException("the disk does not keep up, or the node is stopping", e);
            request.fail(writeFailure(why));
        }
    }

    private static UncheckedIOException writeFailure(IOException e) {
        return new UncheckedIOException(
                "The revocation is in force, but could not be written: this node will not know it after a restart ("
                        + e.getMessage() + ")",
                e);
    }

    /** Soon writes the revocations that came from other nodes to the disk. */
    public void save() {
        try {
            disk.execute(() -> {
                try {
                    write();
                } catch (IOException e) {
                    problems.raise(ProblemCode.KEYS_NOT_STORED.error(
                            "revocations",
                            "Revocations are in force only until this node stops: " + FileProblem.of(e) + ".",
                            ProcessLimit.remedy(e).orElse("Repair the disk of the key directory.")
                                    + " Then repeat the last revocation here."));
                }
            });
        } catch (RejectedExecutionException e) {
            log.atWarn().log("Revocations are not written now: the disk does not keep up, or the node is stopping");
        }
    }

    private void write() throws IOException {
        file.save(registry);
        problems.clear(ProblemCode.KEYS_NOT_STORED, "revocations");
    }

    /** As {@link TrustStore#pin}. A pin by an operator lifts the revocation of that node. */
    public Pin pin(NodeId node, PublicKey publicKey, Pin.Source source) {
        Pin pin = trust.pin(node, publicKey, source);
        if (source == Pin.Source.OPERATOR) {
            lift(node, publicKey);
        }
        return pin;
    }

    /** Pins first: after a crash in between the node is still revoked, and the operator got no confirmation. */
    private void lift(NodeId node, PublicKey key) {
        if (!registry.lift(node, key.fingerprint())) {
            return;
        }
        log.atWarn()
                .addKeyValue("node", node)
                .addKeyValue("fingerprint", key.fingerprint())
                .log("The revocation of {} is lifted here: an operator pinned its key {}", node, key.fingerprint());
        requests.post(() -> machine.accept(new NodeInput.RevocationLifted(node)));
        try {
            write();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The key of " + node
                            + " is pinned and its revocation lifted, but that could not be written: it will be revoked"
                            + " again after a restart (" + e.getMessage() + ")",
                    e);
        }
    }
}
