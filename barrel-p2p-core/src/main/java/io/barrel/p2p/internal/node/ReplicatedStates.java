package io.barrel.p2p.internal.node;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.engine.ProblemConfig;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.NodeClock;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.AbsentMembers;
import io.barrel.p2p.internal.protocol.replica.BroadcastCoalescer;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.DurableState;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import io.barrel.p2p.internal.protocol.replica.SyncPorts;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.GroupScopes;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.internal.state.eviction.EvictionReplica;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.revocation.RevocationReplica;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.service.ServiceReplica;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated states of a node apart from the roster, by name. An input is queued until the current step has
 * returned, and each state gets it in a step of its own, so that a state that fails does not affect the others.
 */
final class ReplicatedStates {

    private final MachineContext context;
    private final Map<String, ReplicatedState> states = new LinkedHashMap<>();
    private final BiConsumer<String, ByteBuffer> publish;
    private final Consumer<StateOutput> others;
    private final List<DurableState> durable = new ArrayList<>();
    private final BiConsumer<String, SyncOutput.HandedOver> handedOver;
    private final BooleanSupplier hasNeighbours;
    private final IntSupplier members;
    private final AbsentMembers absent = new AbsentMembers();
    private final NodeClock clock;
    final ForeignDataGate foreignData;

    final StartMachine start;
    final MemberRecorder recorder;
    final Reachability reachability;

    /** Writes that wait until the time or the owner of the data is known. The limit on pending commands bounds them. */
    private final List<StateCommand> deferred = new ArrayList<>();

    private boolean started;
    private boolean refusesWrites;
    private boolean displaced;
    private @Nullable StateCommand executing;
    private int queuedCommands;
    /** What states have written and not broadcast, by their names, while several commands are applied; else null. */
    private @Nullable Map<String, BroadcastCoalescer> written;

    private boolean backlog;

    /**
     * Creates the replicated states of a node. A new kind of state is added here.
     *
     * @param publish publishes a broadcast to a topic, after the current call
     * @param others takes what the other protocols of the node must know
     * @param hasNeighbours whether the overlay has an active peer
     * @param handedOver takes the result of the hand-over of a state, with its name
     */
    ReplicatedStates(
            MachineContext context,
            NodeTime time,
            RosterReplica roster,
            BiConsumer<String, ByteBuffer> publish,
            Consumer<StateOutput> others,
            BooleanSupplier hasNeighbours,
            BiConsumer<String, SyncOutput.HandedOver> handedOver) {
        this.context = context;
        this.clock = time.clock();
        this.foreignData = new ForeignDataGate(context, this::retryDeferred);
        NodeSettings settings = context.settings;
        NodePorts ports = context.ports;
        this.handedOver = handedOver;
        this.publish = publish;
        this.others = others;
        NodeId self = settings.self().node();
        this.hasNeighbours = hasNeighbours;
        this.members = roster.view()::countPresent;
        this.start = new StartMachine(context, roster.view(), durable, clock::millis);
        this.recorder = new MemberRecorder(context, start, roster.view(), clock::millis);
        this.reachability = new Reachability(context, roster, hasNeighbours);
        if (settings.withRoster()) {
            add(new RevocationReplica(
                    ports.revocations(), settings.replica(), ports.random(), outputsOf(RevocationReplica.NAME)));
            Function<HybridClock, StatePorts> portsWithClock = hybridClock -> new StatePorts(
                    self,
                    settings.incarnation(),
                    hybridClock,
                    clock::millis,
                    clock::isTooFarAhead,
                    node -> liveness(roster, ports, node),
                    ports.random(),
                    members,
                    () -> backlog,
                    settings.options(LeaseConfig.class, LeaseConfig.DEFAULT).always(),
                    context.join::defersWork,
                    context.join::holdsSynchronization,
                    start::holdsWork,
                    this::isStarting,
                    clock.pauses(),
                    context.load::busyUntil);
            StatePorts statePorts = portsWithClock.apply(time.hybridClock());
            StatePorts ofData = portsWithClock.apply(time.dataClock());
            ClaimConfig claim = settings.options(ClaimConfig.class, ClaimConfig.DEFAULT);
            SyncPorts sync = new SyncPorts(
                    self,
                    clock::millis,
                    ports.memory().data(),
                    SyncPorts.MAX_TOMBSTONES,
                    claim.arrivalTimeout().toMillis(),
                    hasNeighbours,
                    () -> peerCount() > 0,
                    context.join::holdsSynchronization,
                    start,
                    node -> roster.view()
                            .member(node)
                            .filter(member -> member.status() == MemberStatus.ALIVE)
                            .isPresent(),
                    absent,
                    PartConfigs.find(settings.stateConfigs(), SharedStoreConfig.class)
                            .map(shared -> shared.reconcilePeriod().toMillis())
                            .orElse(0L),
                    clock.pauses());
            add(new ServiceReplica(settings.replica(), statePorts, outputsOf(ServiceReplica.NAME)));
            Scope scope = settings.options(Scope.class, Scope.NONE);
            List<String> acknowledged = settings.options(ProblemConfig.class, ProblemConfig.acknowledging(List.of()))
                    .acknowledged();
            LeaseConfig lease = settings.options(LeaseConfig.class, LeaseConfig.DEFAULT);
            ClaimReplica claims = new ClaimReplica(
                    claim,
                    new WorkGate.Settings(
                            guard(claim, lease),
                            lease.lockGuarantee() == Guarantee.EXCLUSIVE,
                            () -> state(ScheduleReplica.NAME, ScheduleReplica.class)
                                    .completedSyncs()),
                    new GroupScopes(
                            scope, ScheduleReplica::isTopic, ProblemCode.NAME_CONFLICT.acknowledgedBy(acknowledged)),
                    settings.replica(),
                    statePorts,
                    outputsOf(ClaimReplica.NAME));
            add(claims);
            String version = settings.rosterSelf().version();
            roster.backoff()
                    .setMayHaveQuorum(() -> claims.mayHaveQuorum(node -> runsOtherVersion(roster, node, version)));
            add(new ScheduleReplica(
                    settings.options(ScheduleConfig.class, ScheduleConfig.DEFAULT),
                    settings.replica(),
                    ofData,
                    sync,
                    claims.view(),
                    foreignData.guard(outputsOf(ScheduleReplica.NAME))));
            add(new MapsReplica(settings.replica(), ofData, sync, foreignData.guard(outputsOf(MapsReplica.NAME))));
            add(new EvictionReplica(
                    settings.replica(), scope, statePorts, reachability.ports(), outputsOf(EvictionReplica.NAME)));
        }
        for (NodeSettings.StateFactory extra : settings.extraStates()) {
            add(extra.create(settings, time.hybridClock(), ports.random(), this::outputsOf));
        }
    }

    private static WorkGate.Guard guard(ClaimConfig claim, LeaseConfig lease) {
        if (claim.duringPartition() == PartitionPolicy.AVAILABILITY) {
            return WorkGate.Guard.NONE;
        }
        return lease.withDatabase() ? WorkGate.Guard.LEASE : WorkGate.Guard.ISOLATION;
    }

    private static boolean runsOtherVersion(RosterReplica roster, NodeId node, @Nullable String version) {
        return roster.view()
                .member(node)
                .filter(member -> member.status().isPresent() && !Objects.equals(member.version(), version))
                .isPresent();
    }

    private void add(ReplicatedState state) {
        states.put(state.name(), state);
        if (state instanceof DurableState kept) {
            durable.add(kept);
        }
    }

    /** How many other members are alive or suspected. */
    int peerCount() {
        return Math.max(0, members.getAsInt() - 1);
    }

    /** The states that are kept on disk; not to be changed. */
    List<DurableState> durable() {
        return durable;
    }

    /** Passes an input to the durable states. */
    void sync(SyncInput input, long now) {
        durable.forEach(state -> enqueue(state.name(), input, now));
    }

    /** Notifies the states that wait for other nodes at the start. */
    void onContactsTried(NodeInput.ContactsTried tried, int members) {
        start.onSeeds(tried.seeds());
        SyncInput input = new SyncInput.ContactsTried(
                context.join.onContactsTried(tried, hasNeighbours.getAsBoolean(), members, context.now));
        sync(input, context.now);
        enqueue(ClaimReplica.NAME, input, context.now);
    }

    void onRegistryRead(NodeInput.RegistryRead facts) {
        if (facts.defersWork() != context.join.defersWork()) {
            enqueue(ClaimReplica.NAME, new StateInput.WakeUp(), context.now);
        }
        context.join.onRegistryRead(facts, context.now);
    }

    /** Tells the machines of the start how far the synchronization is. */
    void reviewJoin() {
        boolean copying = durable.stream().anyMatch(state -> state.sync().expectedEntries() > 0);
        context.join.onProgress(!isStarting(), copying, hasNeighbours.getAsBoolean(), context.now);
        start.review();
        recorder.review();
    }

    /** Tracks who may miss removals, and whose clock counts. The member is null if the roster has dropped it. */
    void onRosterChanged(NodeId node, @Nullable Member member, long wallMillis) {
        reachability.onMemberChanged(node);
        if (member != null && !member.status().isPresent()) {
            clock.onGone(node);
        }
        if (member == null) {
            absent.onUnlisted(
                    node,
                    wallMillis + context.settings.replica().tombstoneRetention().toMillis());
        } else if (!member.status().isPresent()) {
            absent.onGone(
                    node, Math.min(wallMillis, member.since().toEpochMilli()), member.status() == MemberStatus.LEFT);
        } else {
            absent.onBack(node, wallMillis);
        }
    }

    void onMemberDead(@Nullable MemberLiveness member) {
        if (member == null || !member.ended()) {
            absent.onSilentDeath();
        }
    }

    /** From now on the application cannot write to durable states: nobody would get what it writes. */
    void refuseWrites() {
        refusesWrites = true;
        retryDeferred();
    }

    /** While a later start of this node is the member, nobody would get what the application writes. */
    void setDisplaced(boolean displaced) {
        this.displaced = displaced;
    }

    /** Retries the writes that were deferred while the time was in doubt. */
    void retryDeferred() {
        List<StateCommand> commands = List.copyOf(deferred);
        deferred.clear();
        enqueue(new NodeInput.Execute(commands, false), context.now);
    }

    boolean isClockWrong() {
        return clock.status() == NodeClock.Status.WRONG;
    }

    /** Whether this node has yet to get the data of its cluster. */
    boolean isStarting() {
        started = started || durable.stream().allMatch(state -> state.sync().hasBeenSynchronized());
        return !started;
    }

    /** The effects of a replicated state: its messages and timers carry its name. */
    private Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> outputsOf(String name) {
        return context.effects.nested(
                (to, sent) -> new ReplicaFrame(name, sent.message(), 0, sent.state(), false),
                timer -> new NodeTimer.OfState(name, timer),
                output -> apply(name, output));
    }

    /** The state of a node in the roster; null if it has none or is revoked. */
    private static @Nullable MemberLiveness liveness(RosterReplica roster, NodePorts ports, NodeId node) {
        MemberLiveness liveness = roster.liveness(node);
        return liveness == null || !ports.revocations().isNodeRevoked(node)
                ? liveness
                : new MemberLiveness(liveness.incarnation(), false, liveness.suspected());
    }

    /** The state with that name and type; not to be changed. */
    <P extends ReplicatedState> P state(String name, Class<P> type) {
        ReplicatedState state = states.get(name);
        if (state == null) {
            throw new IllegalArgumentException("this node has no part " + name + ", only " + states.keySet());
        }
        return type.cast(state);
    }

    /** Whether the services and the revocations have completed a sync with another node. */
    boolean haveCompletedSync() {
        return state(ServiceReplica.NAME, ServiceReplica.class).hasCompletedSync()
                && state(RevocationReplica.NAME, RevocationReplica.class).hasCompletedSync();
    }

    /** Passes an input to all states. */
    void enqueue(StateInput input, long now) {
        states.values().forEach(state -> context.steps.add(() -> pass(state, input, now)));
    }

    /** Passes an input to one state. Ignored if this version does not have that state. */
    void enqueue(String name, StateInput input, long now) {
        ReplicatedState state = states.get(name);
        if (state != null) {
            context.steps.add(() -> pass(state, input, now));
        }
    }

    private void pass(ReplicatedState state, StateInput input, long now) {
        if (state instanceof DurableState) {
            foreignData.pass(state, input, now);
        } else {
            state.handle(input, now);
        }
    }

    void enqueue(NodeInput.Execute input, long now) {
        backlog = input.backlog();
        input.commands().forEach(command -> enqueue(command, now));
    }

    private void broadcast() {
        Map<String, BroadcastCoalescer> batches = written == null ? Map.of() : written;
        written = null;
        batches.values().forEach(BroadcastCoalescer::flush);
    }

    private BroadcastCoalescer coalescer(String name) {
        return new BroadcastCoalescer(BroadcastCoalescer.Policy.COMMANDS, broadcast -> apply(name, broadcast));
    }

    /** Enqueues a command of the application or an operator. It always gets a result, even if its state fails. */
    void enqueue(StateCommand command, long now) {
        ReplicatedState state = states.get(command.stateName());
        if (state == null) {
            complete(command, CommandResult.refused("this node has no part " + command.stateName()));
            return;
        }
        if (state instanceof DurableState && !command.isMandatory()) {
            if (displaced) {
                complete(command, CommandResult.DISPLACED);
                return;
            }
            if (!refusesWrites && (clock.pauses().isTimeInDoubt() || context.join.awaitsOwner())) {
                deferred.add(command);
                return;
            }
            if (foreignData.isClosed()) {
                complete(command, CommandResult.FOREIGN_DATA);
                return;
            }
            if (refusesWrites || isClockWrong()) {
                complete(command, refusesWrites ? CommandResult.STOPPING : CommandResult.WRONG_CLOCK);
                return;
            }
        }
        queuedCommands++;
        context.steps.add(() -> execute(state, command, now));
    }

    /** What the states write while further commands are queued is broadcast in as few messages as possible. */
    private void execute(ReplicatedState state, StateCommand command, long now) {
        if (queuedCommands > 1 && written == null) {
            written = new LinkedHashMap<>();
        }
        executing = command;
        try {
            state.handle(new StateInput.Execute(command), now);
            executing = command.mayWait() ? null : executing;
        } finally {
            if (--queuedCommands == 0) {
                broadcast();
            }
            if (executing != null) {
                complete(command, CommandResult.refused("this node could not apply it; see its log"));
            }
        }
    }

    private void complete(StateCommand command, CommandResult result) {
        executing = null;
        context.effects.onCommandCompleted(command, result);
    }

    /**
     * A broadcast of another node arrived.
     *
     * @throws MalformedInputException if it contains no entries
     */
    void onBroadcast(Broadcast broadcast, long now) {
        ReplicatedState state = states.get(broadcast.topic());
        if (state != null) {
            pass(
                    state,
                    new ReplicaInput.Delta(broadcast.origin(), ReplicaCodec.decodeEntries(broadcast.payload())),
                    now);
        }
    }

    /**
     * Whether the named state is durable and this node is alone. A broadcast would then only keep the values a second
     * time, in the cache of the gossip: a node that joins later gets them by anti-entropy.
     */
    private boolean isOnlyCopy(String name) {
        return !hasNeighbours.getAsBoolean()
                && states.get(name) instanceof DurableState state
                && state.sync().phase() == SyncView.Phase.SYNCHRONIZED
                && peerCount() == 0;
    }

    private void apply(String name, StateOutput output) {
        if (output instanceof ReplicaOutput.Broadcast broadcast && written != null) {
            broadcast.entries().forEach(written.computeIfAbsent(name, this::coalescer)::add);
        } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
            if (!isOnlyCopy(name)) {
                publish.accept(name, ReplicaCodec.encodeEntries(broadcast.entries()));
            }
        } else if (output instanceof ReplicaOutput.Keep keep) {
            context.effects
                    .storage()
                    .persist(new EntryChange(name, keep.key(), keep.entry(), keep.isNew(), keep.deferrable()));
        } else if (output instanceof SyncOutput sync) {
            applySync(name, sync);
        } else if (output instanceof StateOutput.ScheduleWakeUp wake) {
            context.effects.schedule(new NodeTimer.WakeState(name), wake.delayMillis());
        } else if (output instanceof StateOutput.Notify notify) {
            if (name.equals(ClaimReplica.NAME)) {
                enqueue(ScheduleReplica.NAME, new StateInput.Notified(notify.notice()), context.now);
            }
            context.effects.onNotice(notify.notice());
        } else if (output instanceof StateOutput.SubmitCommand order) {
            enqueue(order.command(), context.now);
        } else if (output instanceof StateOutput.CommandCompleted completed) {
            complete(completed.command(), completed.result());
        } else if (output instanceof RefusedUpdate refused) {
            context.effects.onRefused(refused);
        } else {
            others.accept(output);
        }
    }

    private void applySync(String name, SyncOutput output) {
        if (output instanceof SyncOutput.OfSharedStore shared) {
            context.effects.storage().applyToSharedStore(name, shared.output());
        } else if (output instanceof SyncOutput.AwaitDisk request) {
            context.effects.storage().awaitDisk(name, request);
        } else if (output instanceof SyncOutput.SetAside aside) {
            context.effects.storage().setAside(name, aside.entries());
        } else if (output instanceof SyncOutput.SaveReplaced replaced) {
            context.effects.storage().saveReplaced(name, replaced.value());
        } else if (output instanceof SyncOutput.Report report) {
            reviewJoin();
            context.effects.storage().onSyncNotice(name, report.notice());
        } else if (output instanceof SyncOutput.DialUnknownSeeds) {
            context.effects.dialUnknownSeeds();
        } else if (output instanceof SyncOutput.HandedOver result) {
            context.steps.add(() -> handedOver.accept(name, result));
        } else {
            throw new UnhandledCaseException(output);
        }
    }
}
