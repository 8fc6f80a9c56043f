package io.barrel.p2p.node;

import io.barrel.p2p.cache.EvictionReplica;
import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.claim.GroupScopes;
import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.leader.LeaderEvents;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.map.MapsReplica;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.BroadcastCoalescer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.DurablePart;
import io.barrel.p2p.replica.MapPart;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaCodec;
import io.barrel.p2p.replica.ReplicaEnvelope;
import io.barrel.p2p.replica.ReplicaFrame;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.ReplicatedPart;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.replica.SyncInput;
import io.barrel.p2p.replica.SyncOutput;
import io.barrel.p2p.replica.SyncPorts;
import io.barrel.p2p.replica.SyncView;
import io.barrel.p2p.revocation.RevocationReplica;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.RosterReplica;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.schedule.ScheduleReplica;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.service.ServiceReplica;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The replicated states of a node apart from the roster, by name. An input is queued until the current step has
 * returned, and each state gets it in a step of its own, so that a state that fails does not affect the others.
 */
final class ReplicatedParts {

    private final MachineContext context;
    private final Map<String, ReplicatedPart> parts = new LinkedHashMap<>();
    private final BiConsumer<String, ByteBuffer> publish;
    private final Consumer<PartOutput> others;
    private final NodeId self;
    private final NodeLinks links;
    private final List<DurablePart> durable = new ArrayList<>();
    private final BiConsumer<String, SyncOutput.HandedOver> handedOver;
    private final BooleanSupplier hasNeighbours;
    private final BooleanSupplier hasPeers;
    private boolean refusesWrites;
    private @Nullable Command unanswered;

    /** What states have written and not broadcast, by their names, while several commands are applied; else null. */
    private @Nullable Map<String, BroadcastCoalescer> written;

    /**
     * Creates the replicated states of a node. A new one is one more line here.
     *
     * @param publish publishes a broadcast to a topic, after the current call
     * @param others takes what the other protocols of the node must know
     * @param hasNeighbours whether the overlay has an active peer
     * @param handedOver takes the result of the hand-over of a state, with its name
     */
    ReplicatedParts(
            MachineContext context,
            NodeTime time,
            RosterReplica roster,
            BiConsumer<String, ByteBuffer> publish,
            Consumer<PartOutput> others,
            BooleanSupplier hasNeighbours,
            BiConsumer<String, SyncOutput.HandedOver> handedOver) {
        this.context = context;
        NodeSettings settings = context.settings;
        NodePorts ports = context.ports;
        this.handedOver = handedOver;
        this.publish = publish;
        this.others = others;
        this.links = ports.links();
        this.self = settings.self().node();
        this.hasNeighbours = hasNeighbours;
        this.hasPeers =
                () -> roster.view().count(MemberStatus.ALIVE) + roster.view().count(MemberStatus.SUSPECT) > 1;
        if (settings.withRoster()) {
            add(new RevocationReplica(
                    ports.revocations(), settings.replica(), ports.random(), to(RevocationReplica.NAME)));
            Function<HybridClock, PartPorts> stampedBy = stamps -> new PartPorts(
                    self,
                    settings.incarnation(),
                    stamps,
                    time::millis,
                    time::isTooFarAhead,
                    node -> standing(roster, ports, node),
                    ports.random());
            PartPorts of = stampedBy.apply(time.stamps());
            PartPorts ofData = stampedBy.apply(time.dataStamps());
            ClaimConfig claim = settings.options(ClaimConfig.class, ClaimConfig.DEFAULT);
            SyncPorts sync = new SyncPorts(
                    self,
                    time::millis,
                    ports.memory().data(),
                    SyncPorts.MAX_TOMBSTONES,
                    claim.arrivalTimeout().toMillis(),
                    hasNeighbours,
                    hasPeers);
            add(new ServiceReplica(settings.replica(), of, to(ServiceReplica.NAME)));
            Scope scope = settings.options(Scope.class, Scope.NONE);
            ClaimReplica claims = new ClaimReplica(
                    claim,
                    new GroupScopes(scope, ScheduleReplica::isTopic),
                    settings.replica(),
                    of,
                    new LeaderEvents(),
                    to(ClaimReplica.NAME));
            add(claims);
            add(new ScheduleReplica(
                    settings.options(ScheduleConfig.class, ScheduleConfig.DEFAULT),
                    settings.replica(),
                    ofData,
                    sync,
                    claims.view(),
                    to(ScheduleReplica.NAME)));
            add(new MapsReplica(settings.replica(), ofData, sync, to(MapsReplica.NAME)));
            add(new EvictionReplica(settings.replica(), scope, of, to(EvictionReplica.NAME)));
        }
        for (String map : settings.maps()) {
            add(new MapPart(map, settings.replica(), self, time.stamps(), ports.random(), to(MapPart.PREFIX + map)));
        }
    }

    private void add(ReplicatedPart part) {
        parts.put(part.name(), part);
        if (part instanceof DurablePart kept) {
            durable.add(kept);
        }
    }

    /** The states that are kept on disk; not to be changed. */
    List<DurablePart> durable() {
        return durable;
    }

    /** Passes an input to the durable states. */
    void sync(SyncInput input, long now) {
        durable.forEach(part -> tell(part.name(), input, now));
    }

    /** Passes an input to one durable state. */
    void sync(NodeInput.OfSync of, long now) {
        tell(of.part(), of.input(), now);
    }

    /** Notifies the states that wait for other nodes at the start. */
    void contactsTried(NodeInput.ContactsTried tried, long now) {
        SyncInput input = new SyncInput.ContactsTried(tried.result());
        sync(input, now);
        tell(ClaimReplica.NAME, input, now);
    }

    /** From now on the application cannot write to durable states: nobody would get what it writes. */
    void refuseWrites() {
        refusesWrites = true;
    }

    /** The effects of a part: its messages and timers carry its name. */
    private Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> to(String name) {
        return context.effects.nested(
                (to, sent) -> new ReplicaFrame(name, sent.message(), 0, sent.state()),
                timer -> new NodeTimer.OfPart(name, timer),
                output -> carryOut(name, output));
    }

    /** The state of a node in the roster; null if it has none or is revoked. */
    private static @Nullable Standing standing(RosterReplica roster, NodePorts ports, NodeId node) {
        Standing standing = roster.standing(node);
        return standing == null || !ports.revocations().node(node)
                ? standing
                : new Standing(standing.incarnation(), false, standing.suspected());
    }

    /** The state with that name and type; not to be changed. */
    <P extends ReplicatedPart> P part(String name, Class<P> type) {
        ReplicatedPart part = parts.get(name);
        if (part == null) {
            throw new IllegalArgumentException("this node has no part " + name + ", only " + parts.keySet());
        }
        return type.cast(part);
    }

    /** Whether each state has completed a sync with another node. */
    boolean haveCompared() {
        return parts.values().stream().allMatch(part -> part.hasCompared() || part.capability() != null);
    }

    /** Passes an input to all states. */
    void tell(PartInput input, long now) {
        parts.values().forEach(part -> context.steps.add(() -> part.handle(input, now)));
    }

    /** A node became a neighbour: the states that it supports are synced with it. */
    void neighbourUp(NodeId node, long now) {
        for (ReplicatedPart part : parts.values()) {
            String capability = part.capability();
            if (capability == null || links.isCapable(node, capability)) {
                context.steps.add(() -> part.handle(new ReplicaInput.NeighborUp(node), now));
            }
        }
    }

    private void tell(String name, PartInput input, long now) {
        ReplicatedPart part = parts.get(name);
        if (part != null) {
            context.steps.add(() -> part.handle(input, now));
        }
    }

    /** Enqueues commands, and broadcasts what each state writes for them in as few messages as possible. */
    void tell(List<Command> commands, long now) {
        if (commands.size() == 1) {
            tell(commands.get(0), now);
            return;
        }
        context.steps.add(() -> written = new LinkedHashMap<>());
        commands.forEach(command -> tell(command, now));
        context.steps.add(this::broadcast);
    }

    private void broadcast() {
        Map<String, BroadcastCoalescer> batches = written == null ? Map.of() : written;
        written = null;
        batches.values().forEach(BroadcastCoalescer::flush);
    }

    private BroadcastCoalescer coalescer(String name) {
        return new BroadcastCoalescer(BroadcastCoalescer.Policy.COMMANDS, broadcast -> carryOut(name, broadcast));
    }

    /** Enqueues a command of the application or an operator. It always gets a result, even if its state fails. */
    void tell(Command command, long now) {
        ReplicatedPart part = parts.get(command.part());
        if (part == null) {
            answer(command, Answer.refused("this node has no part " + command.part()));
            return;
        }
        if (refusesWrites && part instanceof DurablePart && !command.mustBeTaken()) {
            answer(command, Answer.STOPPING);
            return;
        }
        context.steps.add(() -> {
            unanswered = command;
            try {
                part.handle(new PartInput.Told(command), now);
            } finally {
                if (unanswered != null) {
                    answer(command, Answer.refused("this node could not carry it out; see its log"));
                }
            }
        });
    }

    private void answer(Command command, Answer answer) {
        unanswered = null;
        context.effects.emit(new PartOutput.Answered(command, answer));
    }

    /** A message of a neighbour arrived. Ignored if this node does not have that state. */
    void received(NodeId from, ReplicaFrame frame, long now) {
        tell(frame.replica(), new ReplicaInput.Received(from, frame.message(), frame.state()), now);
    }

    /** What a state had on disk. Ignored if this version does not have that state. */
    void restored(NodeInput.Restored restored, long now) {
        tell(restored.part(), new ReplicaInput.Restored(self, restored.entries()), now);
    }

    void fired(NodeTimer.OfPart timer, long now) {
        tell(timer.part(), new ReplicaInput.TimerFired(timer.timer()), now);
    }

    void woken(NodeTimer.WakePart timer, long now) {
        tell(timer.part(), new PartInput.Woken(), now);
    }

    /**
     * A broadcast of another node arrived.
     *
     * @throws MalformedInputException if it contains no entries
     */
    void delivered(Broadcast broadcast, long now) {
        ReplicatedPart part = parts.get(broadcast.topic());
        if (part != null) {
            part.handle(
                    new ReplicaInput.Delta(broadcast.origin(), ReplicaCodec.decodeEntries(broadcast.payload())), now);
        }
    }

    /**
     * Whether this is a durable state of a lone node. A broadcast would only keep its values a second time, in the
     * cache
     * of the gossip: a node that joins later gets them by anti-entropy.
     */
    private boolean isOnlyCopy(String name) {
        return !hasNeighbours.getAsBoolean()
                && parts.get(name) instanceof DurablePart part
                && part.sync().phase() == SyncView.Phase.SYNCHRONIZED
                && !hasPeers.getAsBoolean();
    }

    private void carryOut(String name, PartOutput output) {
        if (output instanceof ReplicaOutput.Broadcast broadcast && written != null) {
            broadcast.entries().forEach(written.computeIfAbsent(name, this::coalescer)::add);
        } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
            if (!isOnlyCopy(name)) {
                publish.accept(name, ReplicaCodec.encodeEntries(broadcast.entries()));
            }
        } else if (output instanceof ReplicaOutput.Keep keep) {
            context.effects.emit(new NodeOutput.Keep(name, keep.key(), keep.entry(), keep.isNew(), keep.deferrable()));
        } else if (output instanceof SyncOutput.TryContacts) {
            context.effects.emit(output);
        } else if (output instanceof SyncOutput.HandedOver answer) {
            context.steps.add(() -> handedOver.accept(name, answer));
        } else if (output instanceof SyncOutput of) {
            context.effects.emit(new NodeOutput.OfSync(name, of));
        } else if (output instanceof PartOutput.Wake wake) {
            context.effects.schedule(new NodeTimer.WakePart(name), wake.delayMillis());
        } else if (output instanceof PartOutput.Notify notify) {
            PartInput notified = new PartInput.Notified(notify.notice());
            parts.keySet().stream()
                    .filter(other -> !other.equals(name))
                    .forEach(other -> tell(other, notified, context.now));
            context.effects.emit(notify);
        } else if (output instanceof PartOutput.Order order) {
            tell(order.command(), context.now);
        } else if (output instanceof PartOutput.Answered answered) {
            answer(answered.command(), answered.answer());
        } else if (output instanceof PartOutput.Refused refused) {
            context.effects.emit(new NodeOutput.Refused(refused.from(), refused.what(), refused.refusal()));
        } else {
            others.accept(output);
        }
    }
}
