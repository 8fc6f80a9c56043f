package io.barrel.p2p.map;

import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.BroadcastCoalescer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.DurablePart;
import io.barrel.p2p.replica.ImportCommand;
import io.barrel.p2p.replica.Lives;
import io.barrel.p2p.replica.LwwMap;
import io.barrel.p2p.replica.LwwPart;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaEnvelope;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaPolicy;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.SnapshotCommand;
import io.barrel.p2p.replica.SyncPorts;
import io.barrel.p2p.replica.SyncView;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The local replica of all maps of the application (docs/protocol.md, Maps). {@link #view} may be called by any
 * thread, everything else only on the loop.
 */
public final class MapsReplica extends LwwPart implements DurablePart {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:maps";

    /** The longest wait for a wall-clock time, because the clock may be set meanwhile. */
    private static final long LONGEST_WAIT_MILLIS = 60_000;

    private final PartPorts ports;
    private final long activeMillis;
    private final Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects;
    private final BroadcastCoalescer broadcasts;
    private final Lives lives;
    private final MapRules rules;
    private final MapsView view;
    private final Agenda<ByteString> expiries = new Agenda<>(ByteString.unsignedLexicographicalComparator());
    private final Map<NodeId, Set<ByteString>> whileHere = new HashMap<>();
    private final Map<String, Set<ByteString>> changed = new LinkedHashMap<>();
    private long wakeAt = Long.MAX_VALUE;

    /** Creates it without entries. */
    public MapsReplica(
            ReplicaConfig config,
            PartPorts ports,
            SyncPorts sync,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects) {
        this(config, ports, sync, effects, Parts.of(config, ports));
    }

    /** What both this class and its superclass need. */
    private record Parts(Lives lives, MapsView view, MapRules rules) {

        static Parts of(ReplicaConfig config, PartPorts ports) {
            Lives lives = new Lives(ports);
            MapsView view = new MapsView();
            MapRules rules = new MapRules(lives, ports.wallMillis(), view, ReplicaPolicy.activeMillis(config));
            return new Parts(lives, view, rules);
        }
    }

    private MapsReplica(
            ReplicaConfig config,
            PartPorts ports,
            SyncPorts sync,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects,
            Parts parts) {
        super(NAME, config, ports, sync, parts.rules(), effects);
        this.ports = ports;
        this.activeMillis = ReplicaPolicy.activeMillis(config);
        this.view = parts.view();
        this.effects = effects;
        this.broadcasts = new BroadcastCoalescer(BroadcastCoalescer.Policy.MAPS, effects::emit);
        this.lives = parts.lives();
        this.rules = parts.rules();
    }

    @Override
    public String capability() {
        return ClaimReplica.CAPABILITY;
    }

    @Override
    public SyncView sync() {
        return map().replica().sync();
    }

    /** The values that applications read. Any thread. */
    MapsView view() {
        return view;
    }

    @Override
    protected Answer carryOut(Command command, long now) {
        if (command instanceof MapChange.Put put) {
            return put(put, now);
        }
        if (command instanceof MapChange.Remove remove) {
            List<ByteString> forms = new ArrayList<>(remove.otherForms());
            forms.add(remove.key());
            return remove(remove.map(), forms, now);
        }
        if (command instanceof MapChange.Clear clear) {
            return remove(clear.map(), ByteString.EMPTY, now);
        }
        if (command instanceof MapCopy copy) {
            return copy(copy, now);
        }
        if (command instanceof SnapshotCommand snapshot) {
            return snapshot.apply(map().replica());
        }
        if (command instanceof ImportCommand entries) {
            return entries.apply(
                    map().replica(),
                    entry -> rules.isCleared(MapEntryCodec.key(entry.key()).map(), entry.version()),
                    (entry, asNew) -> importEntry(entry, asNew, now),
                    ports);
        }
        throw new UnhandledCaseException(command);
    }

    private Answer copy(MapCopy copy, long now) {
        ReplicaEntry entry = copy.entry();
        ReplicaEntry before = map().replica().get(entry.key());
        map().handle(new ReplicaInput.Delta(copy.from(), List.of(entry)), now);
        ReplicaEntry after = map().replica().get(entry.key());
        if (entry.equals(after) && !entry.equals(before)) {
            broadcasts.add(entry);
        }
        return after != null && after.compareTo(entry) >= 0 ? Answer.DONE : Answer.refused("the entry was not taken");
    }

    private Answer importEntry(ReplicaEntry entry, boolean asNew, long now) {
        ByteString key = entry.key();
        MapValue value =
                Optional.ofNullable(entry.value()).flatMap(MapEntryCodec::value).orElse(null);
        Function<@Nullable ByteString, Answer> write = bytes -> {
            if (asNew) {
                return bytes == null ? writeTombstone(key, now) : write(key, bytes, now);
            }
            map().handle(new ReplicaInput.Put(new ReplicaEntry(key, entry.version(), bytes)), now);
            return Answer.DONE;
        };
        return value == null ? write.apply(null) : put(key, value.bytes(), value.expiresAt(), 0, write);
    }

    private Answer put(MapChange.Put put, long now) {
        int entries = view.size(put.map());
        if (entries >= put.maxEntries()
                && view.get(put.map(), put.key()) == null
                && view.latest(put.map(), put.otherForms()) == null) {
            return Answer.full("it has " + entries + " keys, and this node adds none from " + put.maxEntries()
                    + " on (max-entries)");
        }
        ByteString key = MapEntryCodec.encode(new MapKey(put.map(), put.key()));
        long expiresAt = put.liveMillis() == 0 ? 0 : ports.wallMillis().getAsLong() + put.liveMillis();
        Answer answer =
                put(key, put.value(), expiresAt, put.whileHere() ? lives.own() : 0, bytes -> write(key, bytes, now));
        return answer.outcome() == Answer.Outcome.DONE ? remove(put.map(), put.otherForms(), now) : answer;
    }

    /** Removes forms of one key: the latest one last, so that no reader sees the value of an older one meanwhile. */
    private Answer remove(String map, List<ByteString> forms, long now) {
        ByteString latest = view.latest(map, forms);
        for (ByteString form : forms) {
            Answer answer = form.equals(latest) ? Answer.DONE : remove(map, form, now);
            if (answer.outcome() != Answer.Outcome.DONE) {
                return answer;
            }
        }
        return latest == null ? Answer.DONE : remove(map, latest, now);
    }

    private Answer remove(String map, ByteString form, long now) {
        return writeTombstone(MapEntryCodec.encode(new MapKey(map, form)), now);
    }

    /** Writes a value if the limits of all maps allow it. */
    private Answer put(
            ByteString key, ByteString content, long expiresAt, long life, Function<ByteString, Answer> write) {
        ReplicaEntry before = map().replica().get(key);
        if ((before == null || before.isTombstone()) && map().replica().counted() >= ReplicatedMaps.MAX_ENTRIES) {
            return Answer.full("all maps together have " + ReplicatedMaps.MAX_ENTRIES + " keys, and take no more");
        }
        ByteString bytes = MapEntryCodec.encode(
                new MapValue(content, expiresAt, expiresAt == 0 ? 0 : forgottenFrom(before, expiresAt), life));
        return map().replica().fits(key, bytes.size())
                ? write.apply(bytes)
                : Answer.full(sync().memory().full());
    }

    /**
     * The time from which nodes archive an entry that expires. If it replaces a value that does not expire, or one that
     * has replaced such a value, nodes keep it as long as a tombstone, so that a node that was away does not bring the
     * lasting value back. Otherwise they can forget it as soon as both have expired.
     */
    private long forgottenFrom(@Nullable ReplicaEntry before, long expiresAt) {
        if (before == null) {
            return expiresAt;
        }
        MapValue former = Optional.ofNullable(before.value())
                .flatMap(MapEntryCodec::value)
                .orElse(null);
        if (former == null || former.expiresAt() == 0) {
            return expiresAt + activeMillis;
        }
        boolean replacedLasting = former.forgottenFrom() - former.expiresAt() >= activeMillis;
        return Math.max(former.forgottenFrom(), expiresAt + (replacedLasting ? activeMillis : 0));
    }

    @Override
    protected void broadcast(ReplicaOutput.Broadcast broadcast) {
        broadcast.entries().forEach(broadcasts::add);
    }

    @Override
    protected void changed(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        ReplicaEntry entry = after == null ? before : after;
        if (entry == null) {
            return;
        }
        MapKey key = MapEntryCodec.key(entry.key());
        if (key.isAll()) {
            rules.clear(key.map(), after == null ? null : after.version());
            if (after != null && !after.equals(before)) {
                tell(key.map(), view.clear(key.map(), after.version()));
            }
        } else {
            if (before != null) {
                leave(before);
            }
            show(key, after);
        }
    }

    /** Removes a replaced entry from the indexes. */
    private void leave(ReplicaEntry before) {
        expiries.remove(before.key());
        NodeId writer = LwwMap.writer(before);
        Set<ByteString> keys = whileHere.get(writer);
        if (keys != null && keys.remove(before.key()) && keys.isEmpty()) {
            whileHere.remove(writer);
        }
    }

    /** Updates the view of a key. */
    private void show(MapKey key, @Nullable ReplicaEntry entry) {
        ByteString bytes = entry == null ? null : entry.value();
        if (entry == null || bytes == null) {
            hide(key, false);
            return;
        }
        MapValue value = MapEntryCodec.value(bytes).orElse(null);
        if (value == null) {
            hide(key, true);
        } else if (isThere(entry, value) && !rules.isCleared(key.map(), entry.version())) {
            if (view.show(key, entry, value.bytes())) {
                tell(key.map(), List.of(MapsView.copy(key.key())));
            }
        } else {
            hide(key, false);
        }
    }

    private void hide(MapKey key, boolean unknown) {
        if (view.hide(key, unknown)) {
            tell(key.map(), List.of(MapsView.copy(key.key())));
        }
    }

    private boolean isThere(ReplicaEntry entry, MapValue value) {
        if (value.expiresAt() != 0) {
            if (value.expiresAt() <= ports.wallMillis().getAsLong()) {
                return false;
            }
            expiries.add(entry.key(), value.expiresAt());
        }
        if (value.life() == 0) {
            return true;
        }
        NodeId writer = LwwMap.writer(entry);
        whileHere.computeIfAbsent(writer, node -> new HashSet<>()).add(entry.key());
        return lives.isPresent(writer, value.life());
    }

    private void tell(String map, Collection<ByteString> keys) {
        if (!keys.isEmpty()) {
            changed.computeIfAbsent(map, name -> new HashSet<>()).addAll(keys);
        }
    }

    private void showAgain(ByteString key) {
        show(MapEntryCodec.key(key), map().replica().get(key));
    }

    @Override
    protected void heard(PartInput input, long now) {
        if (input instanceof PartInput.MemberChanged member) {
            Set.copyOf(whileHere.getOrDefault(member.node(), Set.of())).forEach(this::showAgain);
        } else if (input instanceof PartInput.Reincarnated reincarnated) {
            reincarnated(reincarnated, now);
        } else if (input instanceof PartInput.Leaving) {
            broadcasts.flush();
        } else if (input instanceof PartInput.Woken) {
            wakeAt = Long.MAX_VALUE;
        } else if (input instanceof ReplicaInput
                || input instanceof PartInput.Told
                || input instanceof PartInput.Notified
                || input instanceof PartInput.KeepTombstones) {
            // The map has handled them.
        } else {
            throw new UnhandledCaseException(input);
        }
        expiries.take(ports.wallMillis().getAsLong(), this::showAgain);
        if (!changed.isEmpty()) {
            effects.emit(new PartOutput.Notify(new MapNotice(Map.copyOf(changed))));
            changed.clear();
        }
        wake(now);
    }

    /** Writes the values that last while this node is here again, with its new incarnation. */
    private void reincarnated(PartInput.Reincarnated reincarnated, long now) {
        long former = lives.own();
        lives.continueAs(reincarnated.incarnation());
        if (reincarnated.setBack()) {
            lookAgain();
        }
        for (ByteString key : Set.copyOf(whileHere.getOrDefault(ports.self(), Set.of()))) {
            Optional.ofNullable(map().get(key))
                    .flatMap(MapEntryCodec::value)
                    .filter(value -> value.life() == former)
                    .map(value -> new MapValue(
                            value.bytes(), value.expiresAt(), value.forgottenFrom(), reincarnated.incarnation()))
                    .ifPresent(value -> write(key, MapEntryCodec.encode(value), now));
        }
    }

    /** Reads all entries again, because their versions have changed without an event. */
    private void lookAgain() {
        map().replica().forEach(entry -> {
            MapKey key = MapEntryCodec.key(entry.key());
            if (key.isAll()) {
                rules.clear(key.map(), entry.version());
            }
        });
        map().forEach((key, value) -> showAgain(key));
    }

    private void wake(long now) {
        long next = broadcasts.flushThrottled(now);
        long expiry = expiries.next();
        if (expiry != Long.MAX_VALUE) {
            long wait = expiry - ports.wallMillis().getAsLong();
            next = Math.min(next, now + Math.max(1, Math.min(wait, LONGEST_WAIT_MILLIS)));
        }
        if (next < wakeAt) {
            wakeAt = next;
            effects.emit(new PartOutput.Wake(next - now));
        }
    }
}
