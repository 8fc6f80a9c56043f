package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CapacityLimit;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.OwnedState;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReviewQueue;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.Participations.Leasing;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates who holds the seats of groups (docs/contributing/protocol.md, Claims). Each participant broadcasts which
 * seats it claims. If several claim a seat, the one with the greatest fence holds it, until it releases it, leaves, is
 * marked dead, or another node claims the seat with a greater fence.
 *
 * <p>{@link #view} may be called from any thread, everything else only on the loop.
 */
public final class ClaimReplica extends OwnedState {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:claims";

    /** Begins the names of the groups whose seats divide the keys of a feature. */
    public static final String KEYED_PREFIX = "keys:";

    /** The group of the buckets of rate limits. Each side of a network partition has its own. */
    public static final String BUCKETS = KEYED_PREFIX + "buckets";

    /**
     * The participants of a group with {@link #KEYED_PREFIX} may have changed, or whether this node may work there.
     *
     * @param departed the former participants that have left the cluster, and may still run
     */
    public record Reviewed(String group, boolean hasParticipants, List<NodeId> departed) implements StateNotice {}

    /** The group in which the candidates of elections with a quorum announce themselves. Its seat is never taken. */
    private static final String QUORUM_GROUP = "quorum:";

    private static final ByteString QUORUM_CLAIM =
            ClaimCodec.encode(new Claim(1, 0, false, false, 0, Map.of(), Map.of(), List.of(), false), Scope.NONE);

    /** The loop of a node that holds a seat runs this often, so that a pause is measured more exactly. */
    private static final long HOLDER_HEARTBEAT_MILLIS = 250;

    /** So many seats double the time that the review of a group takes. */
    private static final int SEATS_PER_COST = 16;

    private final Map<String, ClaimGroup> groups = new HashMap<>();
    private final Participations participations = new Participations();
    private final ClaimOwners owners = new ClaimOwners();
    private final ClaimBursts bursts = new ClaimBursts();
    private final ClaimLiveness liveness = new ClaimLiveness(this::liveness, this::isOfIncarnation);
    private final ReviewQueue changed = new ReviewQueue(this::reviewCost);
    private final ClaimView view;
    private final GroupScopes scopes;
    private final StartupGate startupGate;
    private final Seniority seniority;
    private final WorkGate workGate;
    private long wakeAt = Long.MAX_VALUE;

    /** Whether the clock of this node is right. */
    private boolean clockValid = true;

    private boolean defersWork;
    private boolean catchingUp;

    /** Creates a replica that knows no claims yet. */
    public ClaimReplica(
            ClaimConfig config,
            WorkGate.Settings gate,
            GroupScopes scopes,
            ReplicaConfig replica,
            StatePorts ports,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        super(NAME, replica, ports, effects);
        this.startupGate = new StartupGate(config.arrivalTimeout().toMillis());
        this.scopes = scopes;
        MergeDelay merge =
                new MergeDelay(config.arrivalTimeout().toMillis(), List.of(this::completedSyncs, gate.scheduleSyncs()));
        this.workGate = new WorkGate(
                gate, ports.self(), scopes, this::liveness, entry -> liveness.isValid(entry, now()), merge);
        this.view = new ClaimView(scopes, ports.pauses(), workGate::isBlocked);
        this.seniority = new Seniority(ports.self(), scopes, ports.clock());
    }

    /** Who holds which seats. Any thread. */
    public ClaimView view() {
        return view;
    }

    /** Over which names this node yields to other applications. Any thread. */
    public Seniority seniority() {
        return seniority;
    }

    /** What keeps this node from working on the wrong side of a network partition. */
    public WorkGate workGate() {
        return workGate;
    }

    /** Whether this node has the seat of an election, or is about to. */
    public boolean leads() {
        return participations.leads();
    }

    /**
     * Whether an election of the cluster may have a quorum. Visits all groups.
     *
     * @param isUnknown selects the nodes that may not announce a quorum, such as those of another release
     */
    public boolean mayHaveQuorum(Predicate<NodeId> isUnknown) {
        ClaimGroup announced = groups.get(QUORUM_GROUP);
        return participations.needsQuorum()
                || (announced != null && !announced.present().isEmpty())
                || groups.entrySet().stream()
                        .filter(group -> LeaderEvents.isOfApplication(group.getKey())
                                && participations.get(group.getKey()) == null)
                        .flatMap(group -> group.getValue().owners().stream())
                        .distinct()
                        .anyMatch(isUnknown);
    }

    @Override
    protected void check(OwnedEntry entry) {
        ByteString value = entry.value();
        if (value != null) {
            Claim claim = ClaimCodec.decode(value);
            ClaimCodec.party(entry.owner(), value);
            long last = Stream.concat(claim.held().values().stream(), claim.wanted().values().stream())
                    .mapToLong(term -> term)
                    .max()
                    .orElse(0);
            if (Math.max(last, claim.joined()) > entry.timestamp()) {
                throw new MalformedInputException("a claim is older than the terms in it");
            }
        }
    }

    @Override
    protected void onChanged(OwnedEntry entry, boolean forgotten) {
        HybridClock clock = ports().clock();
        if (!forgotten && entry.timestamp() > clock.highWater() && clock.isAcceptable(entry.timestamp())) {
            // What this node claims later has a greater term.
            clock.advanceTo(entry.timestamp());
        }
        ByteString value = forgotten ? null : entry.value();
        String name = GroupScopes.group(entry.name());
        if (name.equals(LeaseStatus.SUBJECT)) {
            workGate.confirmations.onStatus(entry, value == null ? null : ClaimCodec.leaseStatus(value), now());
        }
        if (value == null) {
            group(name).remove(entry);
            owners.remove(entry.owner(), entry.name());
        } else if (name.equals(LeaseStatus.SUBJECT)) {
            owners.put(entry.owner(), entry.name(), entry.incarnation());
        } else {
            group(name).put(entry, ClaimCodec.decode(value), ClaimCodec.party(entry.owner(), value));
            if (owners.put(entry.owner(), entry.name(), entry.incarnation()) && isOfTask(name)) {
                bursts.onNewClaim(now());
            }
        }
        liveness.prune(entry.owner(), owners::hasClaim);
        changed.add(name);
    }

    /** How many earlier incarnations it remembers. */
    int outdated() {
        return liveness.outdated();
    }

    /** The entry is refused because of its time, and the earlier claim of that node no longer counts either. */
    @Override
    protected void onClockSkew(OwnedEntry entry) {
        String name = GroupScopes.group(entry.name());
        group(name).remove(entry);
        changed.add(name);
    }

    @Override
    protected ByteString valueToRepublish(String subject, ByteString value) {
        Claim claim = ClaimCodec.decode(value);
        HybridClock clock = ports().clock();
        boolean ahead =
                clock.isAhead(claim.joined()) || claim.held().values().stream().anyMatch(clock::isAhead);
        return ahead ? ClaimCodec.encode(claim.rejoined(clock.now()), ClaimCodec.party(ports().self(), value)) : value;
    }

    @Override
    protected CommandResult apply(StateCommand command) {
        if (command instanceof Seniority.Check check) {
            if (!check.expectsPeers() && startupGate.linkedSince() > now()) {
                seniority.onClusterKnown(participations).forEach(changed::addInBulk);
            }
            return CommandResult.DONE;
        }
        if (command instanceof WorkGate.Review) {
            return CommandResult.DONE;
        }
        ClaimCommand claim = (ClaimCommand) command;
        String name = claim.group();
        if (claim instanceof ClaimCommand.Enter enter) {
            if (!hasCapacityFor(scopes.subject(name))) {
                return CommandResult.full(
                        "the cluster cannot hold more claims", CapacityLimit.untilRestart("elections"));
            }
            Participation entered = participations.get(name);
            if (entered == null) {
                entered = new Participation(
                        name,
                        ports().self(),
                        ports().clock(),
                        this::liveness,
                        notice -> output(new StateOutput.Notify(notice)),
                        enter.options());
            }
            entered.enter(enter.options(), enter.checked(), now());
            participations.put(name, entered);
            changed.add(name);
            return CommandResult.DONE;
        }
        Participation participation = participations.get(name);
        if (participation == null) {
            return CommandResult.refused("this node does not take part in " + name);
        }
        ClaimGroup known = group(name);
        if (claim instanceof ClaimCommand.Quit) {
            participation.quit(known, now());
        } else if (claim instanceof ClaimCommand.Unopposed) {
            participation.unopposed(known, now());
        } else if (claim instanceof ClaimCommand.Drain) {
            participation.drain();
        } else if (claim instanceof ClaimCommand.Decline decline) {
            participation.decline(decline.seat(), decline.fence(), decline.pauseMillis(), now());
        } else if (claim instanceof ClaimCommand.Leased leased) {
            participation.onLeased(leased.seat(), leased.fence(), leased.term());
        } else if (claim instanceof ClaimCommand.Resign resign) {
            participation.resign(known, resign.abstainMillis(), now());
        } else if (claim instanceof ClaimCommand.Fit fit) {
            participation.onFitness(fit.fit(), now());
        } else if (claim instanceof ClaimCommand.ReleasedAll all) {
            all.seats().forEach((seat, fence) -> participation.onReleased(seat, fence, now()));
        } else if (claim instanceof ClaimCommand.Refused refused) {
            participation.onRefused(known, refused.seat(), refused.fence(), refused.recorded(), now());
        } else {
            throw new UnhandledCaseException(claim);
        }
        changed.add(name);
        return CommandResult.DONE;
    }

    private boolean mayClaim(String name, Participation participation) {
        return clockValid
                && !group(name).view().yields()
                && startupGate.isOpen()
                && !workGate.standsAside(name)
                && (!catchingUp || participation.awaitsLease())
                && !isLeftToNonMember(name, participation);
    }

    /** Without a neighbour, jobs are not synchronized, so their leases would only hold up the successor. */
    private boolean followsLease(Leasing leasing) {
        return leasing == Leasing.SEAT || (leasing == Leasing.WORK && startupGate.linkedSince() <= now());
    }

    /**
     * Whether this node leaves a group without a lease to nodes that are no members: to those that refuse it, or to an
     * older one. About the latter, jobs, reminders and locks decide for each run.
     */
    private boolean isLeftToNonMember(String name, Participation participation) {
        return !participation.isExclusive()
                && (startupGate.isHeld()
                        || (defersWork && (LeaderEvents.isOfApplication(name) || ShardEvents.NAMES.matches(name))));
    }

    private void reviewNonMembers() {
        participations.forEach((name, participation) -> {
            if (isLeftToNonMember(name, participation)) {
                participation.loseAll(LossReason.OUTBID);
            }
            changed.addInBulk(name);
        });
    }

    private ClaimGroup group(String name) {
        return groups.computeIfAbsent(name, key -> new ClaimGroup(name, ports().self(), scopes));
    }

    /** Elections and shards do not wait behind thousands of jobs, and their views are never behind the seats. */
    private int reviewCost(String name) {
        return isOfTask(name) ? 1 + view.group(name).seats() / SEATS_PER_COST : 0;
    }

    /** Whether a group is that of a job or a topic. */
    private static boolean isOfTask(String name) {
        return !LeaderEvents.NAMES.matches(name) && !ShardEvents.NAMES.matches(name) && !name.startsWith(KEYED_PREFIX);
    }

    private void reviewAll() {
        participations.groups().forEach(changed::addInBulk);
    }

    @Override
    protected void onInput(StateInput input) {
        changed.onInput(input);
        long wall = ports().wallMillis().getAsLong();
        for (String name : participations.pollWithSeats(kind -> !view.isCurrent(followsLease(kind), now(), wall))) {
            // Others may have taken over.
            Objects.requireNonNull(participations.get(name)).loseAll(LossReason.PAUSED);
            changed.addInBulk(name);
        }
        view.onPauseHandled();
        if ((catchingUp || startupGate.isHeld()) && startupGate.isOpen()) {
            view.onGateOpened(now());
        }
        if (catchingUp != ports().pauses().health().mayBeReplaced()) {
            catchingUp = !catchingUp;
            reviewAll();
        }
        if (clockValid
                == (ports().clockIsWrong().getAsBoolean() || ports().pauses().isTimeInDoubt())) {
            clockValid = !clockValid;
            participations.forEach((name, participation) -> {
                if (!clockValid) {
                    participation.loseAll(LossReason.WRONG_CLOCK);
                }
                changed.addInBulk(name);
            });
        }
        if (defersWork != ports().defersWork().getAsBoolean()) {
            defersWork = !defersWork;
            reviewNonMembers();
        }
        dispatch(input);
        if (startupGate.checkHold(ports().isBlocked().getAsBoolean(), completedSyncs(), now())) {
            reviewNonMembers();
        }
        if (startupGate.check(ports().awaitsCluster(), completedSyncs(), now())) {
            view.onGateOpened(now());
            reviewAll();
        }
        if (hasCompletedSync() || startupGate.isOpen()) {
            seniority.onClusterKnown(participations).forEach(changed::addInBulk);
        }
        reviewWorkGate();
        boolean neededLease = workGate.needsLease();
        review();
        if (neededLease != workGate.needsLease()) {
            reviewWorkGate();
        }
        if (workGate.pollChanged()) {
            output(new StateOutput.Notify(new WorkGate.Changed()));
        }
        scheduleWakeup();
    }

    /** The status that a holder publishes confirms the holder too, so the gate is reviewed again after that. */
    private void reviewWorkGate() {
        if (workGate.review(startupGate.isOpen(), clockValid && startupGate.isMember(), now())) {
            reviewAll();
        }
        LeaseStatus status = workGate.needsLease() ? workGate.confirmations.pollStatus(now()) : null;
        if (status != null && hasCapacityFor(LeaseStatus.SUBJECT)) {
            publish(LeaseStatus.SUBJECT, ClaimCodec.encode(status));
            reviewWorkGate();
        }
    }

    private void dispatch(StateInput input) {
        if (input instanceof StateInput.MemberChanged member) {
            startupGate.onMemberChanged(liveness(member.node()), now());
            workGate.onMemberChanged(member.node(), now());
            reviewGroupsOf(member.node());
        } else if (input instanceof ReplicaInput.NeighbourUp up) {
            boolean isFirst = startupGate.linkedSince() == Long.MAX_VALUE;
            startupGate.onNeighbourUp(up.peer(), completedSyncs(), now());
            workGate.onNeighbourUp(now());
            if (isFirst) {
                reviewAll();
            }
        } else if (input instanceof ReplicaInput.NeighbourDown down) {
            if (startupGate.onNeighbourDown(down.peer())) {
                workGate.onLastNeighbourDown(down.peer());
            }
        } else if (input instanceof StateInput.Leaving) {
            startupGate.onLeave();
            participations.forEach((name, participation) -> {
                if (participation.hasSeats()) {
                    participation.handOver(group(name), LossReason.STOPPED, now());
                    changed.add(name);
                } else {
                    changed.addInBulk(name);
                }
            });
        } else if (input instanceof StateInput.IncarnationChanged reincarnated) {
            if (reincarnated.clockSetBack()) {
                participations.forEach((name, participation) -> {
                    participation.onClockSetBack();
                    changed.addInBulk(name);
                });
            }
        } else if (input instanceof SyncInput.Started) {
            startupGate.onRejoin(completedSyncs(), now());
        } else if (input instanceof SyncInput.ContactsTried tried) {
            if (tried.result() == ContactSearchResult.ALONE) {
                startupGate.onAlone();
            }
        } else if (input instanceof StateInput.WakeUp) {
            wakeAt = Long.MAX_VALUE;
            workGate.topics.topics().forEach(changed::addInBulk);
        } else if (input instanceof StateInput.Execute
                || input instanceof StateInput.KeepTombstones
                || input instanceof StateInput.Notified
                || input instanceof ReplicaInput.Delta
                || input instanceof ReplicaInput.Received
                || input instanceof ReplicaInput.RewriteAll
                || input instanceof ReplicaInput.TimerFired) {
            // The replica has handled these inputs already.
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void reviewGroupsOf(NodeId node) {
        groups.keySet().stream()
                .filter(name -> group(name).hasWithdrawn(node))
                .sorted()
                .forEach(changed::addInBulk);
        for (String subject : owners.subjects(node)) {
            String name = GroupScopes.group(subject);
            group(name).reconsider(node);
            changed.addInBulk(name);
        }
    }

    /** Reviews the groups that have changed or are due, until no further change follows. */
    private void review() {
        liveness.pollExpired(now()).forEach(this::reviewGroupsOf);
        participations.pollDue(now()).forEach(changed::addInBulk);
        for (String name = changed.poll(); name != null; name = changed.poll()) {
            ClaimGroup group = group(name);
            GroupView before = group.view();
            group.review(entry -> liveness.isValid(entry, now()), liveness::isLive, now());
            group.setAsideSuperseded(liveness::isGone);
            view.put(name, group.view());
            LeaderEvents.of(name, before, group.view()).forEach(this::emit);
            ShardEvents.of(name, before, group.view()).forEach(this::emit);
            if (!before.sharing().equals(group.view().sharing())) {
                output(new StateOutput.Notify(
                        new NameSharing.Changed(name, group.view().sharing())));
            }
            Participation participation = participations.get(name);
            if (participation != null) {
                if (group.view().yields()) {
                    participation.loseAll(LossReason.OUTBID);
                }
                participation.setBlocked(workGate.check(name, participation, group, now()));
                if (workGate.standsAside(name)) {
                    participation.loseAll(LossReason.LEASE_EXPIRED);
                }
                long readUntil = ports().pauses().health().readUntil(now());
                long linkedSince = startupGate.linkedSince();
                long quietAt = isOfTask(name) && linkedSince <= now() ? quietAt() : Long.MIN_VALUE;
                participation.review(group, mayClaim(name, participation), linkedSince, readUntil, quietAt, now());
                participation.wakeAt(group.yieldsUntil());
                publishClaim(name, participation, group);
            }
            if (name.startsWith(KEYED_PREFIX)) {
                boolean isUsed = !group.view().participants().isEmpty();
                output(new StateOutput.Notify(new Reviewed(name, isUsed, group.departed(this::liveness))));
            }
            if (group.isEmpty() && participations.get(name) == null) {
                groups.remove(name);
            }
        }
    }

    /** A burst of claims delays seats only while the loop is busy: an idle one has read the claims of its rivals. */
    private long quietAt() {
        return Math.min(bursts.quietAt(), ports().busyUntil().getAsLong());
    }

    private void publishClaim(String name, Participation participation, ClaimGroup group) {
        ByteString value = participation.isFinished()
                ? null
                : ClaimCodec.encode(
                        participation.claim(group, mayClaim(name, participation), now()),
                        seniority.party(name, group, now()));
        if (value == null) {
            participations.remove(name);
            seniority.onQuit(name);
            workGate.forget(name);
        } else {
            participations.put(name, participation);
        }
        publishIfChanged(scopes.subject(name), value);
        if (participation.isElection() && hasCapacityFor(QUORUM_GROUP)) {
            publishIfChanged(QUORUM_GROUP, participations.needsQuorum() ? QUORUM_CLAIM : null);
        }
    }

    private void publishIfChanged(String subject, @Nullable ByteString value) {
        OwnedEntry published = entryOf(subject, ports().self());
        if (!Objects.equals(value, published == null ? null : published.value())) {
            publish(subject, value);
        }
    }

    private void scheduleWakeup() {
        long next = Math.min(liveness.nextExpiryAt(now()), participations.nextDueAt());
        next = Math.min(next, Math.min(changed.nextBatchAt(now()), workGate.nextReviewAt(now())));
        if (participations.hasSeats()) {
            next = Math.min(next, now() + HOLDER_HEARTBEAT_MILLIS);
        }
        if (!participations.isEmpty() && (!startupGate.isOpen() || startupGate.isHeld())) {
            next = Math.min(next, now() + StartupGate.CHECK_MILLIS);
        }
        if (next < wakeAt) {
            wakeAt = next;
            output(new StateOutput.ScheduleWakeUp(Math.max(0, next - now())));
        }
    }
}
