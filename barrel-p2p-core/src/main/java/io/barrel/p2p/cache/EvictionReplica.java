package io.barrel.p2p.cache;

import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.BroadcastCoalescer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.OwnedEntry;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.Replica;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaEnvelope;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.ReplicatedPart;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest evictions from the caches of the cluster (docs/protocol.md, Evictions). Each node writes entries of its
 * own. So if two nodes evict the same key at the same time, a third one gets both evictions, whatever their clocks say.
 */
public final class EvictionReplica implements ReplicatedPart {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:caches";

    /** After this, an eviction is forgotten. */
    static final long KEPT_MILLIS = 300_000;

    /**
     * Nodes that were partitioned from each other for this time may have missed evictions. It is less than
     * {@link #KEPT_MILLIS}, because clocks differ and an absence is detected late.
     */
    static final long APART_MILLIS = KEPT_MILLIS / 2;

    /**
     * With this many entries, about 25 MB, nodes evict all keys of a cache in place of one, which needs one entry for
     * each cache.
     */
    static final int MOST = 100_000;

    private static final long LOOK_MILLIS = 30_000;

    /** Stands for all keys, where the entry without a key is one for nodes of e3651f1 only. */
    private static final KeyHash ALL_KEYS = new KeyHash(-1, -1);

    /** Answers evictions after this node has left: it has no neighbours that would pass them on. */
    private static final Answer LEFT = Answer.refused("this node has left the cluster");

    private final PartPorts ports;
    private final Scope scope;
    private final Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects;
    private final EvictionPolicy policy;
    private final Replica replica;
    private final int most;
    private final Reunions reunions = new Reunions(APART_MILLIS);
    private final BroadcastCoalescer broadcasts;
    private final List<Eviction> heard = new ArrayList<>();
    private long incarnation;
    private long now;
    private long wall;
    private long cleanSince;
    private long passedOnUntil = Long.MIN_VALUE;
    private long wakeAt = Long.MAX_VALUE;
    private boolean begun;
    private boolean watching;
    private boolean compares;
    private boolean left;

    /** Creates it without evictions. */
    public EvictionReplica(
            ReplicaConfig config,
            Scope scope,
            PartPorts ports,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects) {
        this(config, scope, ports, effects, MOST);
    }

    /** With fewer entries, for tests. */
    EvictionReplica(
            ReplicaConfig config,
            Scope scope,
            PartPorts ports,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects,
            int most) {
        this.scope = scope;
        this.ports = ports;
        this.effects = effects;
        this.most = most;
        this.broadcasts = new BroadcastCoalescer(BroadcastCoalescer.Policy.EVICTIONS, effects::emit);
        this.incarnation = ports.incarnation();
        this.policy = new EvictionPolicy(ports.clock(), ports.wallMillis());
        this.replica = new Replica(config, policy, ports.random(), effects.nested(this::carryOut));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String capability() {
        return ClaimReplica.CAPABILITY;
    }

    @Override
    public boolean hasCompared() {
        return replica.sessionsCompleted() > 0;
    }

    /** Equal on nodes that hold the same. */
    public long digest() {
        return replica.digest();
    }

    /** How many entries it holds. */
    int size() {
        return replica.size();
    }

    @Override
    public void handle(PartInput input, long when) {
        look(when);
        if (input instanceof ReplicaInput.Delta delta) {
            // Includes entries that are refused because of clock skew: an extra eviction is harmless.
            delta.entries().forEach(this::hear);
            replica.handle(delta, now);
        } else if (input instanceof ReplicaInput of) {
            left &= !(input instanceof ReplicaInput.NeighborUp);
            compares = true;
            replica.handle(of, now);
            compares = false;
        } else if (input instanceof PartInput.Told told) {
            effects.emit(new PartOutput.Answered(told.command(), tell(told.command())));
        } else if (input instanceof PartInput.MemberChanged member) {
            if (reunions.changed(member.node(), ports.roster().apply(member.node()), cleanSince, now, wall)) {
                missed(CachesEmptied.APART);
            }
        } else if (input instanceof PartInput.Reincarnated reincarnated) {
            incarnation = reincarnated.incarnation();
            if (reincarnated.setBack()) {
                writeAgain();
            }
        } else if (input instanceof PartInput.Woken) {
            wakeAt = Long.MAX_VALUE;
        } else if (input instanceof PartInput.Leaving) {
            left = true;
            broadcasts.resetThrottle();
        } else if (input instanceof PartInput.KeepTombstones || input instanceof PartInput.Notified) {
            // Evictions are forgotten after a fixed time, and depend on no other part.
        } else {
            throw new UnhandledCaseException(input);
        }
        long nextFlush = broadcasts.flushThrottled(now);
        if (!heard.isEmpty()) {
            effects.emit(new PartOutput.Notify(new EvictionNotice.Heard(List.copyOf(heard))));
            heard.clear();
        }
        wake(nextFlush);
    }

    /** Checks both clocks for a pause: the monotonic one may stop while its machine is suspended. */
    private void look(long when) {
        long wallBefore = wall;
        long before = now;
        now = when;
        wall = ports.wallMillis().getAsLong();
        if (!begun) {
            begun = true;
            cleanSince = now;
        } else if (watching && Math.max(now - before, wall - wallBefore) >= APART_MILLIS) {
            missed(CachesEmptied.PAUSED);
        }
    }

    private void missed(String cause) {
        cleanSince = now;
        if (watching) {
            effects.emit(new PartOutput.Notify(new EvictionNotice.Missed()));
            effects.emit(new PartOutput.Emit(new CachesEmptied(cause)));
        }
    }

    private Answer tell(Command command) {
        if (command instanceof EvictionCommand.Evict evict) {
            evict.evictions().forEach(eviction -> write(eviction, scope));
            return left ? LEFT : Answer.DONE;
        }
        if (command instanceof EvictionCommand.PassOn passOn) {
            passedOnUntil = now + KEPT_MILLIS;
            write(passOn.eviction(), null);
            return Answer.DONE;
        }
        if (command instanceof EvictionCommand.Watch) {
            watching = true;
            return Answer.DONE;
        }
        throw new UnhandledCaseException(command);
    }

    /** @param of the scope of the writer; null if it is not known, nor its release */
    private void write(Eviction eviction, @Nullable Scope of) {
        boolean legacyOnly = eviction.isOfLegacyKeys();
        boolean isFull = replica.size() >= most && held(eviction) == null;
        Eviction sent = isFull || legacyOnly ? Eviction.ofAll(eviction.cache()) : eviction;
        ReplicaEntry before = held(sent);
        // Some nodes may not have the entry yet that this one replaces. They must still evict all that it said.
        if (legacyOnly && before != null) {
            keepForCurrentNodes(before, sent.cache());
        }
        boolean isForAll = now < passedOnUntil && before != null && ByteString.EMPTY.equals(before.value());
        put(
                sent,
                of == null || isForAll ? ByteString.EMPTY : new EvictionValue(of, sent.unless(), legacyOnly).encode());
    }

    private void keepForCurrentNodes(ReplicaEntry ofAll, String cache) {
        EvictionValue value = EvictionValue.decode(ofAll.value());
        if (value == null || !value.legacyOnly()) {
            put(new Eviction(cache, ALL_KEYS), value == null ? ByteString.EMPTY : value.encode());
        }
    }

    private void put(Eviction eviction, ByteString value) {
        ReplicaEntry entry = new OwnedEntry(
                        eviction.subject(),
                        ports.self(),
                        incarnation,
                        ports.clock().now(),
                        value)
                .encode();
        replica.handle(new ReplicaInput.Put(entry), now);
        broadcasts.add(entry);
    }

    private @Nullable ReplicaEntry held(Eviction eviction) {
        return replica.get(OwnedEntry.key(eviction.subject(), ports.self()));
    }

    /** Writes entries of this node again that others have refused, because its clock was ahead. */
    private void writeAgain() {
        List<ReplicaEntry> ahead = new ArrayList<>();
        replica.forEach(entry -> {
            if (policy.isAhead(entry.version())) {
                ahead.add(entry);
            }
        });
        for (ReplicaEntry entry : ahead) {
            replica.discard(entry.key(), now);
            OwnedEntry owned = OwnedEntry.decode(entry);
            if (owned.owner().equals(ports.self())) {
                put(Eviction.of(owned.name()), Objects.requireNonNullElse(owned.value(), ByteString.EMPTY));
            }
        }
    }

    private void hear(ReplicaEntry entry) {
        try {
            OwnedEntry owned = OwnedEntry.decode(entry);
            Eviction named = Eviction.of(owned.name());
            KeyHash key = ALL_KEYS.equals(named.key()) ? null : named.key();
            EvictionValue value = EvictionValue.decode(owned.value());
            if (value == null) {
                heard.addAll(new Eviction(named.cache(), key).ofUnknownRelease());
            } else if (!value.legacyOnly() && scope.shares(value.scope())) {
                heard.add(new Eviction(named.cache(), key, value.unless()));
            }
        } catch (MalformedInputException e) {
            // The replica refuses it, and says so.
        }
    }

    private void carryOut(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changed) {
            ReplicaEntry entry = changed.after();
            if (compares && entry != null) {
                hear(entry);
            }
        } else if (output instanceof ReplicaOutput.Broadcast) {
            // It is sent together with others: see write.
        } else if (output instanceof PartOutput of) {
            effects.emit(of);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            effects.emit(new PartOutput.Refused(refused.from(), "an entry of " + NAME, refused.refusal()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void wake(long nextFlush) {
        long next = Math.min(nextFlush, watching ? now + LOOK_MILLIS : Long.MAX_VALUE);
        if (next < wakeAt) {
            wakeAt = next;
            effects.emit(new PartOutput.Wake(Math.max(0, next - now)));
        }
    }
}
