package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.discovery.DiscoveryChain;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.ReadyPods;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks DNS which pods are ready, until it lists this one. A {@code -discovery} thread asks, and the loop passes the
 * answers to the machine. Other threads use only the volatile fields.
 */
public final class ReadyPodMonitor {

    private static final long POLL_MILLIS = 2_000;

    /**
     * DNS lists a ready node within this many answers, which allows for its readiness probe and for the caches of DNS
     * and the JVM.
     */
    private static final int ANSWERS_UNTIL_LISTED = 60;

    private final ReadyName name;
    private final Ports ports;

    /** The last read of the database. It counts as failed if another pod may have been ready, and written, since. */
    private CompletableFuture<Void> reload = CompletableFuture.completedFuture(null);

    private volatile boolean wasReady;

    /** How many DNS answers have lacked this node since it became ready. */
    private volatile int unlisted;

    /**
     * What the monitor uses of its node.
     *
     * @param worker runs the look-ups, which block
     * @param reconcile reads the state of that name from the database again
     * @param machine takes inputs, on the loop
     */
    public record Ports(
            Loop loop,
            Executor worker,
            DiscoveryChain discovery,
            Supplier<PeerAddress> address,
            Supplier<StartStatus> start,
            BooleanSupplier isRefused,
            Roster roster,
            Supplier<DurableStates> states,
            Function<String, CompletableFuture<Void>> reconcile,
            Consumer<NodeInput> machine) {}

    /** Asks nothing yet. */
    public ReadyPodMonitor(ReadyName name, Ports ports) {
        this.name = name;
        this.ports = ports;
    }

    /** Begins to poll DNS. */
    public void start() {
        ports.loop().execute(this::poll);
    }

    /** The application has become ready, so DNS should list it soon. */
    public void onReady() {
        wasReady = true;
    }

    /**
     * Reports a wrong DNS name for the ready pods. Such a name looks like one without ready pods, so it shows only when
     * this node is ready and still not listed.
     */
    public Stream<Problem> problems() {
        return unlisted < ANSWERS_UNTIL_LISTED
                ? Stream.empty()
                : Stream.of(ProblemCode.READY_NAME_WRONG.error(
                        null,
                        "This node is ready, but " + name.name() + " has never listed it. A new node that cannot reach"
                                + " it would start a cluster of its own, and the rollout would lose data.",
                        "Set barrel.p2p.health.ready-dns-name to a headless service that has the selector of the peers'"
                                + " service. If it is right, check why the pod is not ready."));
    }

    private void poll() {
        if (!Tasks.executeOrDrop(ports.worker(), this::lookUp)) {
            ports.loop().schedule(this::poll, POLL_MILLIS);
        }
    }

    /**
     * Asks DNS, on the worker. The peers' name is resolved last: if it lists this node, DNS works, and an empty answer
     * for the ready pods can be trusted.
     */
    private void lookUp() {
        Set<String> self = resolve(Stream.of(ports.address().get()));
        Set<String> members = resolve(ports.roster().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(Member::address));
        Set<String> ready = name.resolver().apply(name.name());
        Set<String> peers = resolve(ports.discovery().dnsContacts().stream().map(Contact::address));
        ReadyPods pods = ReadyPods.of(self, members, peers, ready);
        Tasks.executeOrDrop(ports.loop(), () -> onListed(pods));
    }

    /** Gives host names, and the spellings of an IPv6 address, one form. */
    private Set<String> resolve(Stream<PeerAddress> addresses) {
        return addresses
                .flatMap(address -> name.resolver().apply(address.host()).stream())
                .collect(Collectors.toSet());
    }

    private void onListed(ReadyPods pods) {
        if (!pods.isIdle()) {
            reload = CompletableFuture.failedFuture(new CancellationException());
        } else if (reload.isCompletedExceptionally()
                && !ports.start().get().hasPassed()
                && !ports.isRefused().getAsBoolean()
                && ports.states().get().all(SyncView::hasStoredCopy)) {
            reload = CompletableFuture.allOf(
                    DurableStates.NAMES.stream().map(ports.reconcile()).toArray(CompletableFuture<?>[]::new));
        }
        ports.machine().accept(new NodeInput.PodsListed(pods, reload.isDone() && !reload.isCompletedExceptionally()));
        StartStatus start = ports.start().get();
        int before = unlisted;
        unlisted = wasReady && start.hasPassed() && !pods.isReady() ? before + (pods.listsSelf() ? 1 : 0) : 0;
        if (!pods.isReady() || !wasReady || !start.isInService()) {
            ports.loop().schedule(this::poll, POLL_MILLIS);
        }
    }
}
