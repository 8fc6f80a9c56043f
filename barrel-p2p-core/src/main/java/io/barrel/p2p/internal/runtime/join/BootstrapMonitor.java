package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.discovery.DiscoveryChain;
import io.barrel.p2p.internal.io.disk.ServedMarker;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks DNS which instances serve, for the {@link Bootstrap} of a node, until DNS lists this one as ready. A
 * {@code -discovery} thread asks, and the loop writes the answers to volatile fields that any thread reads. Its monitor
 * guards the marker and the changes from and to waiting; the stage is atomic because the loop, which must not wait for
 * the disk, ends the tentative one.
 */
public final class BootstrapMonitor {

    private static final long POLL_MILLIS = 2_000;

    /**
     * DNS lists a ready node within this many answers, which allows for its readiness probe and for the caches of DNS
     * and the JVM.
     */
    private static final int ANSWERS_UNTIL_LISTED = 60;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.contacts.JoinReport");

    private final BootstrapConfig config;
    private final Ports ports;
    private final ServedMarker marker;
    private final boolean hasServed;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
    private volatile Bootstrap bootstrap;

    /** The last read of the database. It counts as failed if another instance may have served, and written, since. */
    private volatile CompletableFuture<Void> reload = CompletableFuture.completedFuture(null);

    /** How many DNS answers have lacked this node since it became ready. */
    private volatile int unlisted;

    private enum Stage {
        WAITING,
        /** The node has given up waiting without the cluster's data, and DNS has not listed it as ready yet. */
        TENTATIVE,
        READY
    }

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
            Supplier<NodeInfo> info,
            BooleanSupplier isRefused,
            Roster roster,
            Supplier<DurableStates> states,
            Function<String, CompletableFuture<Void>> reconcile,
            Consumer<NodeInput> machine) {}

    /** Reads whether a node has served with this data directory. One whose store was damaged counts as empty. */
    public BootstrapMonitor(BootstrapConfig config, ServedMarker marker, boolean damaged, Ports ports) {
        this.config = config;
        this.ports = ports;
        this.marker = marker;
        this.hasServed = marker.exists() && !damaged;
        this.bootstrap = Bootstrap.of(config);
    }

    /** Begins to poll DNS. Must be called before the node has its first link. */
    public void start() {
        ports.loop().execute(() -> {
            publish();
            poll();
        });
    }

    /** Why the node is not ready, and what ends that; empty if it needs no further peer. */
    public Optional<String> obstacle() {
        return stage.get() == Stage.WAITING ? bootstrap.obstacle(node()) : Optional.empty();
    }

    /**
     * Records that the node has become ready. The first call that succeeds writes the marker, and blocks on the disk.
     *
     * @param mayBeAlone whether the node is ready in spite of an {@link #obstacle}
     * @return false if an obstacle has appeared since the caller looked, and the node goes on waiting
     */
    public synchronized boolean onReady(boolean mayBeAlone) {
        if (stage.get() == Stage.WAITING) {
            // The loop may replace it at any time.
            Bootstrap latest = bootstrap;
            Bootstrap.Node node = node();
            if (!mayBeAlone && latest.obstacle(node).isPresent()) {
                return false;
            }
            boolean givesUp = !latest.needsNoWait(node) && latest.listing().isIdle();
            if (givesUp) {
                log.atWarn().log("No other instance serves, so this node starts the cluster. {}", latest.loss());
            }
            marker.write();
            stage.set(givesUp && !node.hasData() ? Stage.TENTATIVE : Stage.READY);
            Tasks.executeOrDrop(ports.loop(), this::publish);
        }
        return true;
    }

    /**
     * Undoes {@link #onReady} if the node gave up waiting without the cluster's data, and another instance serves
     * before this one does. Returns whether it did, and then blocks on the disk.
     */
    public synchronized boolean resumeWaitIfOvertaken() {
        if (!bootstrap.isOvertaken(node()) || !stage.compareAndSet(Stage.TENTATIVE, Stage.WAITING)) {
            return false;
        }
        log.atWarn().log("Another instance serves after all, so this node waits for its data again");
        marker.delete();
        return true;
    }

    /**
     * Reports a wrong DNS name for the ready instances. Such a name looks like one without ready instances, so it shows
     * only when this node is ready and still not listed.
     */
    public Stream<Problem> problems() {
        return unlisted < ANSWERS_UNTIL_LISTED
                ? Stream.empty()
                : Stream.of(ProblemCode.READY_NAME_WRONG.error(
                        null,
                        "This node is ready, but " + config.readyName()
                                + " has never listed it. A new node that cannot reach"
                                + " it would start a cluster of its own, and the rollout would lose data.",
                        "Set barrel.p2p.health.ready-dns-name to a headless service that has the selector of the peers'"
                                + " service. If it is right, check why the pod is not ready."));
    }

    private Bootstrap.Node node() {
        NodeInfo info = ports.info().get();
        DurableStates states = ports.states().get();
        CompletableFuture<Void> read = reload;
        return new Bootstrap.Node(
                hasServed,
                states.all(SyncView::hasServedCopy),
                states.all(SyncView::hasStoredCopy) && read.isDone() && !read.isCompletedExceptionally(),
                states.all(SyncView::hasNeighboursCopies),
                info.state() == NodeState.JOINED || info.departedPeers() > 0,
                info.attempts().first(),
                ports.isRefused().getAsBoolean());
    }

    private void publish() {
        ports.machine()
                .accept(
                        stage.get() == Stage.READY
                                ? NodeInput.Bootstrapping.OVER
                                : new NodeInput.Bootstrapping(true, bootstrap.outlastsRefusals(node())));
    }

    private void poll() {
        if (!Tasks.executeOrDrop(ports.worker(), this::lookUp)) {
            ports.loop().schedule(this::poll, POLL_MILLIS);
        }
    }

    /**
     * Asks DNS, on the worker. The peers' name is resolved last: if it lists this node, DNS works, and an empty answer
     * for the ready instances can be trusted.
     */
    private void lookUp() {
        Set<String> self = resolve(Stream.of(ports.info().get().self().address()));
        Set<String> members = resolve(ports.roster().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(Member::address));
        Set<String> serving = config.resolver().apply(config.readyName());
        Set<String> peers = resolve(ports.discovery().dnsContacts().stream().map(Contact::address));
        Bootstrap.Listing listing = Bootstrap.Listing.of(self, members, peers, serving);
        Tasks.executeOrDrop(ports.loop(), () -> onListed(listing, !Collections.disjoint(serving, self)));
    }

    /** Gives host names, and the spellings of an IPv6 address, one form. */
    private Set<String> resolve(Stream<PeerAddress> addresses) {
        return addresses
                .flatMap(address -> config.resolver().apply(address.host()).stream())
                .collect(Collectors.toSet());
    }

    private void onListed(Bootstrap.Listing listing, boolean listedAsReady) {
        if (!listing.isIdle()) {
            reload = CompletableFuture.failedFuture(new CancellationException());
        } else if (reload.isCompletedExceptionally()
                && stage.get() == Stage.WAITING
                && !ports.isRefused().getAsBoolean()
                && ports.states().get().all(SyncView::hasStoredCopy)) {
            reload = CompletableFuture.allOf(
                    DurableStates.NAMES.stream().map(ports.reconcile()).toArray(CompletableFuture<?>[]::new));
        }
        bootstrap = bootstrap.after(listing, ports.loop().now());
        if (listedAsReady) {
            stage.compareAndSet(Stage.TENTATIVE, Stage.READY);
        }
        publish();
        if (listedAsReady && stage.get() == Stage.READY) {
            unlisted = 0;
            return;
        }
        int before = unlisted;
        unlisted = stage.get() == Stage.WAITING ? 0 : before + (listing.listsSelf() ? 1 : 0);
        ports.loop().schedule(this::poll, POLL_MILLIS);
    }
}
