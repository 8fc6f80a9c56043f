package io.barrel.p2p.internal.client.keyed;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.SeatListener;
import io.barrel.p2p.internal.state.keyed.KeyedMachine;
import io.barrel.p2p.internal.state.keyed.KeyedPorts;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link KeyedMachine} of a feature to the claims and the messages of the running node. Until
 * {@link #enable}, the node takes no part in the feature.
 *
 * <p>Any thread may call it, and its monitor guards the creation of a machine. That is confined to the loop.
 */
final class KeyedDriver<M extends KeyedMachine> implements Capability, SeatListener {

    private static final ClaimOptions OPTIONS =
            new ClaimOptions(KeyedMachine.SEATS, ClaimOptions.Placement.SPREAD, true, 0, false, 1, 0, false);

    /** How long a node that stops waits until its peers know that, in milliseconds. */
    private static final long GOODBYE_MILLIS = 500;

    /** Creates the machine for one run of the node. */
    interface Factory<M> {

        M create(NodeId self, long run, KeyedPorts ports);
    }

    private final String group;
    private final String address;
    private final KeyedServices services;
    private final Claims claims;
    private @Nullable Factory<M> factory;
    private volatile boolean isEnabled;
    private volatile @Nullable Factory<M> offered;
    private volatile boolean isUsedElsewhere;
    private volatile @Nullable Run current;

    KeyedDriver(String group, KeyedServices services) {
        this.group = group;
        this.address = Messaging.RESERVED_PREFIX + group;
        this.services = services;
        this.claims = services.claims();
    }

    /** Takes part in the feature from now on, also after restarts. Only the first call counts. */
    void enable(Factory<M> machines) {
        if (!isEnabled) {
            synchronized (this) {
                if (factory == null) {
                    factory = machines;
                    onStarted();
                    claims.join(group, OPTIONS, null, this);
                    isEnabled = true;
                }
            }
        }
    }

    /** Takes part as soon as another node of the scope does, so that it can take over the state of that one. */
    void offer(Factory<M> machines) {
        offered = machines;
        followOthers();
    }

    private void followOthers() {
        Factory<M> machines = offered;
        if (machines != null && isUsedElsewhere) {
            enable(machines);
        }
    }

    boolean isEnabled() {
        return isEnabled;
    }

    /** Null unless the node runs and takes part. */
    @Nullable
    Run current() {
        return current;
    }

    /** A figure of the machine that any thread may read; 0 without a machine. */
    long read(ToLongFunction<M> figure) {
        Run run = current;
        return run == null ? 0 : figure.applyAsLong(run.machine);
    }

    /** The owners of the seats. */
    GroupView view() {
        return claims.group(group);
    }

    @Override
    public synchronized void onStarted() {
        Factory<M> machines = factory;
        KeyedPort node = services.running().get().orElse(null);
        if (machines != null && node != null && current == null) {
            current = new Run(node, machines);
        }
    }

    @Override
    public synchronized void onStopped() {
        current = null;
    }

    @Override
    public void registerHandlers(HandlerRegistry handlers) {
        handlers.add(address, MessageHandler.consuming(message -> {
            Run run = current;
            if (run != null) {
                run.step(machine -> machine.onReceived(message.from(), message.payload()));
            }
        }));
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof ClaimReplica.Reviewed reviewed && reviewed.group().equals(group)) {
            isUsedElsewhere = reviewed.hasParticipants();
            followOthers();
            post(machine -> machine.onDeparted(reviewed.departed()));
        }
    }

    @Override
    public void onGranted(int seat, Fence fence) {
        post(machine -> machine.onGranted(seat, fence));
    }

    @Override
    public void onLost(int seat, Fence fence, LossReason reason) {
        post(machine -> machine.onLost(seat, fence, reason));
    }

    private void post(Consumer<M> input) {
        Run run = current;
        if (run != null) {
            run.post(input);
        }
    }

    @Override
    public CompletableFuture<Void> onLeft(long timeoutMillis) {
        Run run = current;
        return run == null ? CompletableFuture.completedFuture(null) : run.stop(timeoutMillis);
    }

    /** The feature during one run of the node. */
    final class Run implements KeyedPorts {

        final KeyedPort node;
        final M machine;

        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private GroupView view = GroupView.NONE;
        private boolean isStarting = true;
        private boolean hasLeft;
        private boolean isFlushPosted;
        private boolean isStopping;
        private long wakeAt = Long.MAX_VALUE;
        private Runnable cancelTimer = () -> {};

        private Run(KeyedPort node, Factory<M> machines) {
            this.node = node;
            this.machine = machines.create(node.name(), services.random().getAsLong() >>> 1 | 1, this);
        }

        /** Whether the node still runs. Any thread. */
        boolean isRunning() {
            return equals(current);
        }

        /** As {@link #step}, from any thread. */
        void post(Consumer<M> input) {
            node.post(() -> step(input));
        }

        /** Passes an input to the machine. On the loop. */
        void step(Consumer<M> input) {
            long now = node.now();
            machine.begin(now);
            refresh();
            input.accept(machine);
            if (isStopping && !machine.awaitsSuccessor()) {
                sayGoodbye();
            }
            wakeAt(machine.end(), now);
            if (machine.needsFlush() && !isFlushPosted) {
                isFlushPosted = true;
                node.post(this::flush);
            }
            if (machine.hasEnded()) {
                ended.complete(null);
            }
        }

        @SuppressWarnings("ReferenceEquality") // each review makes a new view
        private void refresh() {
            GroupView latest = view();
            if (latest != view || hasLeft != node.hasLeft()) {
                view = latest;
                hasLeft = node.hasLeft();
                Set<NodeId> participants = new TreeSet<>();
                latest.participants().forEach(participant -> participants.add(participant.node()));
                machine.onParticipants(participants, hasLeft);
            }
            isStarting = isStarting && node.mayHaveUnmetMembers();
            machine.onHealth(isStarting || claims.isBlocked(group), claims.isResponsive(false));
        }

        /** A task of its own, so that the messages of the inputs that are queued by now share their packets. */
        private void flush() {
            isFlushPosted = false;
            machine.flush();
        }

        private void wakeAt(long time, long now) {
            if (time < wakeAt) {
                wakeAt = time;
                cancelTimer.run();
                cancelTimer = claims.schedule(Math.max(0, time - now), () -> {
                    wakeAt = Long.MAX_VALUE;
                    step(same -> {});
                });
            }
        }

        private CompletableFuture<Void> stop(long timeoutMillis) {
            post(same -> isStopping = true);
            claims.schedule(Math.max(0, timeoutMillis - GOODBYE_MILLIS), () -> step(same -> sayGoodbye()));
            return ended;
        }

        private void sayGoodbye() {
            isStopping = false;
            machine.stop();
            claims.schedule(GOODBYE_MILLIS, () -> ended.complete(null));
        }

        @Override
        public boolean isDead(NodeId member) {
            return node.roster().isDead(member);
        }

        @Override
        public boolean isAhead(long term) {
            return HybridClock.millis(term) - wallMillis()
                    > services.maxClockSkew().toMillis();
        }

        @Override
        public long wallMillis() {
            return node.wallMillis();
        }

        @Override
        public void send(NodeId to, ByteBuffer payload) {
            node.send(to, address, payload, hasArrived -> post(same -> same.onSent(to, hasArrived)));
        }

        @Override
        public void decline(int seat, Fence fence) {
            claims.decline(group, seat, fence, 0);
        }

        @Override
        public void refused(int seat, Fence fence, Fence recorded) {
            claims.refused(group, seat, fence, recorded);
        }
    }
}
