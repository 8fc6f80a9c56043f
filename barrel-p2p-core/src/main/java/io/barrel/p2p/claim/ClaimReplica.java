package io.barrel.p2p.claim;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.ContactsResult;
import io.barrel.p2p.replica.OwnedEntry;
import io.barrel.p2p.replica.OwnedPart;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEnvelope;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.SyncInput;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates who holds the seats of groups (docs/protocol.md, Claims). Each participant broadcasts which seats it
 * claims. If several claim a seat, the one with the greatest fence holds it, until it releases it, leaves, is marked
 * dead, or another node claims the seat with a greater fence.
 *
 * <p>{@link #view} may be called from any thread, everything else only on the loop.
 */
public final class ClaimReplica extends OwnedPart {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:claims";

    /** The capability that a node names in its sessions if it knows claims. */
    public static final String CAPABILITY = "coordination";

    private final Map<String, Group> groups = new HashMap<>();
    private final Map<String, Participation> own = new TreeMap<>();
    private final Map<NodeId, Set<String>> byNode = new HashMap<>();
    private final Liveness liveness = new Liveness(this::standing, this::isOfLife);
    private final Set<String> changed = new LinkedHashSet<>();
    private final ClaimView view;
    private final GroupScopes scopes;
    private final Arrival arrival;
    private final HolderEvents events;
    private long wakeAt = Long.MAX_VALUE;

    /** Whether the clock of this node is right. */
    private boolean timely = true;

    /** Creates a replica that knows no claims yet. */
    public ClaimReplica(
            ClaimConfig config,
            GroupScopes scopes,
            ReplicaConfig replica,
            PartPorts ports,
            HolderEvents events,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects) {
        super(NAME, replica, ports, effects);
        this.arrival = new Arrival(config.arrivalTimeout().toMillis());
        this.events = events;
        this.scopes = scopes;
        this.view = new ClaimView(scopes.own());
    }

    @Override
    public String capability() {
        return CAPABILITY;
    }

    /** Who holds which seats. Any thread. */
    public ClaimView view() {
        return view;
    }

    @Override
    protected void check(OwnedEntry entry) {
        ByteString value = entry.value();
        if (value != null) {
            Claim claim = ClaimCodec.decode(value);
            ClaimCodec.scope(value);
            long last = Stream.concat(claim.held().values().stream(), claim.wanted().values().stream())
                    .mapToLong(term -> term)
                    .max()
                    .orElse(0);
            if (Math.max(last, claim.joined()) > entry.stamp()) {
                throw new MalformedInputException("a claim is older than the terms in it");
            }
        }
    }

    @Override
    protected void changed(OwnedEntry entry, boolean forgotten) {
        HybridClock clock = ports().clock();
        if (!forgotten && entry.stamp() > clock.highWater() && clock.acceptable(entry.stamp())) {
            // What this node claims later has a greater term.
            clock.advanceTo(entry.stamp());
        }
        ByteString value = forgotten ? null : entry.value();
        String name = GroupScopes.group(entry.name());
        Scope sent = value == null ? null : ClaimCodec.scope(value);
        if (value == null || GroupScopes.isCopy(entry.name(), sent)) {
            group(name).drop(entry);
        } else {
            group(name).take(entry, ClaimCodec.decode(value), scopes.party(name, entry.owner(), sent, ports().self()));
        }
        Set<String> of = byNode.computeIfAbsent(entry.owner(), node -> new HashSet<>());
        if (value != null) {
            of.add(entry.name());
        } else {
            of.remove(entry.name());
        }
        if (of.isEmpty()) {
            byNode.remove(entry.owner());
        }
        liveness.forget(entry.owner(), incarnation -> hasClaim(entry.owner(), incarnation, of));
        changed.add(name);
    }

    /** Whether there still is a claim that a node made in that incarnation. */
    private boolean hasClaim(NodeId node, long incarnation, Set<String> of) {
        return of.stream()
                .map(name -> said(name, node))
                .anyMatch(entry -> entry != null && entry.incarnation() == incarnation);
    }

    /** How many earlier incarnations it remembers. */
    int outdated() {
        return liveness.outdated();
    }

    /** The entry is refused because of its time, and the earlier claim of that node no longer counts either. */
    @Override
    protected void untimely(OwnedEntry entry) {
        String name = GroupScopes.group(entry.name());
        group(name).drop(entry);
        changed.add(name);
    }

    @Override
    protected ByteString again(String subject, ByteString value) {
        Claim claim = ClaimCodec.decode(value);
        HybridClock clock = ports().clock();
        boolean ahead =
                clock.isAhead(claim.joined()) || claim.held().values().stream().anyMatch(clock::isAhead);
        return ahead ? ClaimCodec.encode(claim.rejoined(clock.now()), scopes.in(GroupScopes.group(subject))) : value;
    }

    @Override
    protected Answer carryOut(Command command) {
        ClaimCommand claim = (ClaimCommand) command;
        String name = claim.group();
        if (claim instanceof ClaimCommand.Enter enter) {
            if (!hasRoomFor(scopes.subject(name))) {
                return Answer.full("the cluster cannot hold more claims");
            }
            own.computeIfAbsent(
                            name,
                            key -> new Participation(
                                    name,
                                    ports().self(),
                                    ports().clock(),
                                    this::standing,
                                    notice -> want(new PartOutput.Notify(notice)),
                                    enter.options()))
                    .enter(enter.options(), enter.checked(), now());
            changed.add(name);
            return Answer.DONE;
        }
        Participation participation = own.get(name);
        if (participation == null) {
            return Answer.refused("this node does not take part in " + name);
        }
        Group known = group(name);
        if (claim instanceof ClaimCommand.Quit) {
            participation.quit(known, now());
        } else if (claim instanceof ClaimCommand.Unopposed) {
            participation.unopposed(known, now());
        } else if (claim instanceof ClaimCommand.Drain) {
            participation.drain();
        } else if (claim instanceof ClaimCommand.Decline decline) {
            participation.decline(decline.seat(), decline.fence(), decline.pauseMillis(), now());
        } else if (claim instanceof ClaimCommand.Resign resign) {
            participation.resign(known, resign.abstainMillis(), now());
        } else if (claim instanceof ClaimCommand.Fit fit) {
            participation.fit(fit.fit(), now());
        } else if (claim instanceof ClaimCommand.ReleasedAll all) {
            all.seats().forEach((seat, fence) -> participation.released(seat, fence, now()));
        } else if (claim instanceof ClaimCommand.Refused refused) {
            participation.refused(known, refused.seat(), refused.fence(), refused.recorded(), now());
        } else {
            throw new UnhandledCaseException(claim);
        }
        changed.add(name);
        return Answer.DONE;
    }

    private boolean mayClaim() {
        return timely && arrival.hasArrived();
    }

    private Group group(String name) {
        return groups.computeIfAbsent(name, key -> new Group(ports().self(), scopes.in(name)));
    }

    @Override
    protected void heard(PartInput input) {
        long wall = ports().wallMillis().getAsLong();
        boolean holds = own.values().stream().anyMatch(Participation::holds);
        if (holds && !view.pulse().isFresh(now(), wall)) {
            // Others may have taken over.
            own.forEach((name, participation) -> {
                participation.loseAll(LossReason.PAUSED);
                changed.add(name);
            });
        }
        view.pulse().beat(now(), wall);
        if (timely == ports().clockIsWrong().getAsBoolean()) {
            timely = !timely;
            own.forEach((name, participation) -> {
                if (!timely) {
                    participation.loseAll(LossReason.WRONG_CLOCK);
                }
                changed.add(name);
            });
        }
        take(input);
        if (arrival.look(compared(), now())) {
            changed.addAll(own.keySet());
        }
        review();
        wake();
    }

    private void take(PartInput input) {
        if (input instanceof PartInput.MemberChanged member) {
            arrival.memberChanged(now());
            reviewGroupsOf(member.node());
            groups.forEach((name, group) -> {
                if (group.hasWithdrawn(member.node())) {
                    changed.add(name);
                }
            });
        } else if (input instanceof ReplicaInput.NeighborUp) {
            arrival.neighbourUp(compared(), now());
            changed.addAll(own.keySet());
        } else if (input instanceof ReplicaInput.NeighborDown) {
            arrival.neighbourDown();
        } else if (input instanceof PartInput.Leaving) {
            arrival.leave();
            own.forEach((name, participation) -> {
                participation.handOver(group(name), LossReason.STOPPED, now());
                changed.add(name);
            });
        } else if (input instanceof PartInput.Reincarnated reincarnated) {
            if (reincarnated.setBack()) {
                own.forEach((name, participation) -> {
                    participation.setBack();
                    changed.add(name);
                });
            }
        } else if (input instanceof SyncInput.ContactsTried tried) {
            if (tried.result() == ContactsResult.ALONE) {
                arrival.alone();
            }
        } else if (input instanceof PartInput.Woken) {
            wakeAt = Long.MAX_VALUE;
        } else if (input instanceof PartInput.Told
                || input instanceof PartInput.KeepTombstones
                || input instanceof PartInput.Notified
                || input instanceof ReplicaInput.Delta
                || input instanceof ReplicaInput.Received
                || input instanceof ReplicaInput.KeepAll
                || input instanceof ReplicaInput.TimerFired) {
            // The replica has handled these already.
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void reviewGroupsOf(NodeId node) {
        byNode.getOrDefault(node, Set.of()).forEach(subject -> changed.add(GroupScopes.group(subject)));
    }

    /** Reviews the groups that have changed or are due, until no further change follows. */
    private void review() {
        liveness.expired(now()).forEach(this::reviewGroupsOf);
        own.forEach((name, participation) -> {
            if (participation.due() <= now()) {
                changed.add(name);
            }
        });
        while (!changed.isEmpty()) {
            String name = changed.iterator().next();
            changed.remove(name);
            Group group = group(name);
            GroupView before = group.view();
            group.review(entry -> liveness.counts(entry, now()), liveness::isLive);
            view.show(name, group.view());
            events.of(name, before, group.view()).forEach(this::emit);
            if (!before.sharing().equals(group.view().sharing())) {
                want(new PartOutput.Notify(
                        new Sharing.Changed(name, group.view().sharing())));
            }
            Participation participation = own.get(name);
            if (participation != null) {
                participation.review(group, mayClaim(), arrival.linkedSince(), now());
                say(name, participation, group);
            }
            if (group.isEmpty() && !own.containsKey(name)) {
                groups.remove(name);
            }
        }
    }

    private void say(String name, Participation participation, Group group) {
        ByteString value = participation.isOver()
                ? null
                : ClaimCodec.encode(participation.claim(group, mayClaim(), now()), scopes.in(name));
        if (value == null) {
            own.remove(name);
        }
        String subject = scopes.subject(name);
        sayIfNew(subject, value);
        if (!subject.equals(name) && hasRoomFor(name)) {
            // Nodes of e3651f1 see only this copy.
            sayIfNew(name, group.view().sharing().earlierRelease() ? value : null);
        }
    }

    private void sayIfNew(String subject, @Nullable ByteString value) {
        OwnedEntry said = said(subject, ports().self());
        if (!Objects.equals(value, said == null ? null : said.value())) {
            say(subject, value);
        }
    }

    private void wake() {
        long next = liveness.next(now());
        for (Participation participation : own.values()) {
            next = Math.min(next, participation.due());
            if (participation.holds()) {
                next = Math.min(next, now() + Pulse.PERIOD_MILLIS);
            }
        }
        if (!own.isEmpty() && !arrival.hasArrived()) {
            next = Math.min(next, now() + Arrival.LOOK_MILLIS);
        }
        if (next < wakeAt) {
            wakeAt = next;
            want(new PartOutput.Wake(Math.max(0, next - now())));
        }
    }
}
