package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.BroadcastCoalescer;
import io.barrel.p2p.internal.protocol.replica.CapacityLimit;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import io.barrel.p2p.internal.protocol.replica.DurableState;
import io.barrel.p2p.internal.protocol.replica.ImportCommand;
import io.barrel.p2p.internal.protocol.replica.Incarnations;
import io.barrel.p2p.internal.protocol.replica.LwwMap;
import io.barrel.p2p.internal.protocol.replica.LwwState;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.SnapshotCommand;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.protocol.replica.SyncPorts;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The local replica of all maps of the application (docs/contributing/protocol.md, Maps). {@link #view} may be called
 * by any thread, everything else only on the loop.
 */
public final class MapsReplica extends LwwState implements DurableState {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:maps";

    /** The longest wait for a wall-clock time, because the clock may be set meanwhile. */
    private static final long MAX_WAIT_MILLIS = 60_000;

    /** How many expired values one input replaces by tombstones, so that the loop stays responsive. */
    private static final int MAX_ARCHIVED = 1_024;

    /** How many values one input shows or hides because their writer has come or gone, for the same reason. */
    static final int MAX_REFRESHED = 8_192;

    private final StatePorts ports;
    private final Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects;
    private final BroadcastCoalescer broadcasts;
    private final Incarnations incarnations;
    private final MapRules rules;
    private final MapsView view;
    private final DeadlineQueue<ByteString> expiries =
            new DeadlineQueue<>(ByteString.unsignedLexicographicalComparator());
    private final Queue<ByteString> expired = new ArrayDeque<>();
    private final EphemeralKeys ephemeralKeys;
    private final Queue<ByteString> outdated = new ArrayDeque<>();
    private final Map<String, Set<ByteString>> changed = new LinkedHashMap<>();
    private long wakeAt = Long.MAX_VALUE;

    /** Creates a replica without entries. */
    public MapsReplica(
            ReplicaConfig config,
            StatePorts ports,
            SyncPorts sync,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        this(config, ports, sync, effects, Dependencies.of(config, ports));
    }

    /** What both this class and its superclass need. */
    private record Dependencies(Incarnations incarnations, MapsView view, MapRules rules) {

        static Dependencies of(ReplicaConfig config, StatePorts ports) {
            Incarnations incarnations = new Incarnations(ports);
            MapsView view = new MapsView();
            MapRules rules = new MapRules(incarnations, ports.wallMillis(), view, ReplicaPolicy.activeMillis(config));
            return new Dependencies(incarnations, view, rules);
        }
    }

    private MapsReplica(
            ReplicaConfig config,
            StatePorts ports,
            SyncPorts sync,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects,
            Dependencies dependencies) {
        super(NAME, config, ports, sync, dependencies.rules(), effects);
        this.ports = ports;
        this.view = dependencies.view();
        this.effects = effects;
        this.broadcasts = new BroadcastCoalescer(BroadcastCoalescer.Policy.MAPS, effects::emit);
        this.incarnations = dependencies.incarnations();
        this.ephemeralKeys = new EphemeralKeys(incarnations);
        this.rules = dependencies.rules();
    }

    @Override
    public SyncView sync() {
        return map().replica().sync();
    }

    /** The values that applications read. Any thread. */
    public MapsView view() {
        return view;
    }

    @Override
    protected CommandResult apply(StateCommand command, long now) {
        if (command instanceof MapChange.Put put) {
            return put.ttlMillis() == MapChange.Put.KEEP_EXPIRY ? replace(put, now) : put(put, now);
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
                    (entry, asNew) -> importEntry(entry, asNew, entries.maxEntries(entry), now),
                    ports);
        }
        throw new UnhandledCaseException(command);
    }

    private CommandResult copy(MapCopy copy, long now) {
        ReplicaEntry entry = copy.entry();
        ReplicaEntry before = map().replica().get(entry.key());
        map().handle(new ReplicaInput.Delta(copy.from(), List.of(entry)), now);
        ReplicaEntry after = map().replica().get(entry.key());
        if (entry.equals(after) && !entry.equals(before)) {
            broadcasts.add(entry);
        }
        return after != null && after.compareTo(entry) >= 0
                ? CommandResult.DONE
                : CommandResult.refused("the entry was not accepted");
    }

    private CommandResult importEntry(ReplicaEntry entry, boolean asNew, int maxEntries, long now) {
        ByteString key = entry.key();
        MapKey target = MapEntryCodec.key(key);
        if (view.size(target.map()) >= maxEntries && view.get(target.map(), target.key()) == null) {
            return CommandResult.refused("its map is full; remove keys, or raise its max-entries of " + maxEntries);
        }
        MapValue value =
                Optional.ofNullable(entry.value()).flatMap(MapEntryCodec::value).orElse(null);
        Function<@Nullable ByteString, CommandResult> write = bytes -> {
            if (asNew) {
                return bytes == null ? writeTombstone(key, now) : write(key, bytes, now);
            }
            map().handle(new ReplicaInput.Put(new ReplicaEntry(key, entry.version(), bytes)), now);
            return CommandResult.DONE;
        };
        return value == null ? write.apply(null) : put(key, value.bytes(), value.expiresAt(), 0, write);
    }

    private CommandResult put(MapChange.Put put, long now) {
        int entries = view.size(put.map());
        if (entries >= put.maxEntries()
                && view.get(put.map(), put.key()) == null
                && view.latest(put.map(), put.otherForms()) == null) {
            String fix = "Remove entries, or raise barrel.p2p.map.maps[" + put.map() + "].max-entries.";
            return CommandResult.full(
                    "it has " + entries + " keys, and this node adds none from " + put.maxEntries()
                            + " on (max-entries)",
                    new CapacityLimit("map:" + put.map(), fix, () -> view.size(put.map()) >= put.maxEntries()));
        }
        ByteString key = MapEntryCodec.encode(new MapKey(put.map(), put.key()));
        long expiresAt = put.ttlMillis() == 0 ? 0 : ports.wallMillis().getAsLong() + put.ttlMillis();
        CommandResult result = put(
                key,
                put.value(),
                expiresAt,
                put.ephemeral() ? incarnations.local() : 0,
                bytes -> write(key, bytes, now));
        return result.outcome() == CommandResult.Outcome.DONE ? remove(put.map(), put.otherForms(), now) : result;
    }

    private CommandResult replace(MapChange.Put put, long now) {
        ByteString key = MapEntryCodec.encode(new MapKey(put.map(), put.key()));
        ReplicaEntry entry = map().replica().get(key);
        ByteString stored = entry == null ? null : entry.value();
        if (entry == null || stored == null || view.get(put.map(), put.key()) == null) {
            return CommandResult.refused("the key has expired or was removed; put it anew");
        }
        MapValue before = MapEntryCodec.value(stored).orElseThrow();
        NodeId writer = LwwMap.writer(entry);
        if (before.incarnation() != 0 && !writer.equals(ports.self())) {
            return CommandResult.refused("the value lasts only while " + writer + " runs; edit it on that node");
        }
        return put(key, put.value(), before.expiresAt(), before.incarnation(), bytes -> write(key, bytes, now));
    }

    /** Removes forms of one key: the latest one last, so that no reader sees the value of an older one meanwhile. */
    private CommandResult remove(String map, List<ByteString> forms, long now) {
        ByteString latest = view.latest(map, forms);
        for (ByteString form : forms) {
            CommandResult result = form.equals(latest) ? CommandResult.DONE : remove(map, form, now);
            if (result.outcome() != CommandResult.Outcome.DONE) {
                return result;
            }
        }
        return latest == null ? CommandResult.DONE : remove(map, latest, now);
    }

    private CommandResult remove(String map, ByteString form, long now) {
        return writeTombstone(MapEntryCodec.encode(new MapKey(map, form)), now);
    }

    /** Writes a value if the limits of all maps allow it. */
    private CommandResult put(
            ByteString key,
            ByteString content,
            long expiresAt,
            long incarnation,
            Function<ByteString, CommandResult> write) {
        ReplicaEntry before = map().replica().get(key);
        if ((before == null || before.isTombstone()) && hasMaxEntries()) {
            return CommandResult.full(
                    "all maps together have " + ReplicatedMaps.MAX_ENTRIES + " keys, which is the maximum",
                    new CapacityLimit("maps", "Remove entries.", this::hasMaxEntries));
        }
        ByteString bytes = MapEntryCodec.encode(new MapValue(content, expiresAt, expiresAt, incarnation));
        return map().replica().fits(key, bytes.size()) ? write.apply(bytes) : CommandResult.full(sync().memory());
    }

    private boolean hasMaxEntries() {
        return map().replica().countedEntries() >= ReplicatedMaps.MAX_ENTRIES;
    }

    @Override
    protected void broadcast(ReplicaOutput.Broadcast broadcast) {
        broadcast.entries().forEach(broadcasts::add);
    }

    @Override
    protected void onChanged(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        ReplicaEntry entry = after == null ? before : after;
        if (entry == null) {
            return;
        }
        MapKey key = MapEntryCodec.key(entry.key());
        if (key.isAll()) {
            rules.clear(key.map(), after == null ? null : after.version());
            if (after != null && !after.equals(before)) {
                markChanged(key.map(), view.clear(key.map(), after.version()));
            }
        } else {
            if (before != null) {
                unindex(before);
            }
            updateView(key, after);
        }
    }

    /** Removes a replaced entry from the indexes. */
    private void unindex(ReplicaEntry before) {
        expiries.remove(before.key());
        ephemeralKeys.remove(LwwMap.writer(before), before.key());
    }

    /** Updates the view of a key. */
    private void updateView(MapKey key, @Nullable ReplicaEntry entry) {
        ByteString bytes = entry == null ? null : entry.value();
        if (entry == null || bytes == null) {
            hide(key, false);
            return;
        }
        MapValue value = MapEntryCodec.value(bytes).orElse(null);
        if (value == null) {
            hide(key, true);
        } else if (isVisible(entry, value) && !rules.isCleared(key.map(), entry.version())) {
            if (view.put(key, entry, value.bytes())) {
                markChanged(key.map(), List.of(MapsView.copy(key.key())));
            }
        } else {
            hide(key, false);
        }
    }

    private void hide(MapKey key, boolean unknown) {
        if (view.hide(key, unknown)) {
            markChanged(key.map(), List.of(MapsView.copy(key.key())));
        }
    }

    private boolean isVisible(ReplicaEntry entry, MapValue value) {
        if (value.expiresAt() != 0) {
            if (value.expiresAt() <= ports.wallMillis().getAsLong()) {
                return false;
            }
            expiries.add(entry.key(), value.expiresAt());
        }
        return value.incarnation() == 0 || ephemeralKeys.add(LwwMap.writer(entry), value.incarnation(), entry.key());
    }

    private void markChanged(String map, Collection<ByteString> keys) {
        if (!keys.isEmpty()) {
            changed.computeIfAbsent(map, name -> new HashSet<>()).addAll(keys);
        }
    }

    private void refreshView(ByteString key) {
        updateView(MapEntryCodec.key(key), map().replica().get(key));
    }

    @Override
    protected void onInput(StateInput input, long now) {
        if (input instanceof StateInput.MemberChanged member) {
            if (ephemeralKeys.pollOutdated(member.node())) {
                outdated.addAll(ephemeralKeys.of(member.node()));
                refreshOutdated();
            }
        } else if (input instanceof StateInput.IncarnationChanged reincarnated) {
            onNewIncarnation(reincarnated, now);
        } else if (input instanceof StateInput.Leaving) {
            broadcasts.flush();
        } else if (input instanceof StateInput.WakeUp) {
            wakeAt = Long.MAX_VALUE;
            refreshOutdated();
        } else if (input instanceof ReplicaInput
                || input instanceof StateInput.Execute
                || input instanceof StateInput.Notified
                || input instanceof StateInput.KeepTombstones) {
            // The map has handled these inputs.
        } else {
            throw new UnhandledCaseException(input);
        }
        expire(now);
        if (!changed.isEmpty()) {
            effects.emit(new StateOutput.Notify(new MapNotice(new LinkedHashMap<>(changed))));
            changed.clear();
        }
        scheduleWakeup(now);
    }

    private void refreshOutdated() {
        for (int i = 0; i < MAX_REFRESHED && !outdated.isEmpty(); i++) {
            refreshView(outdated.remove());
        }
    }

    /** Hides expired values, and frees their heap. Their tombstones keep older values from coming back. */
    private void expire(long now) {
        expiries.pollDue(ports.wallMillis().getAsLong(), key -> {
            refreshView(key);
            expired.add(key);
        });
        for (int i = 0; i < MAX_ARCHIVED && !expired.isEmpty(); i++) {
            map().replica().archiveIfDue(expired.remove(), now);
        }
    }

    /** Writes the values that last while this node is here again, with its new incarnation. */
    private void onNewIncarnation(StateInput.IncarnationChanged reincarnated, long now) {
        long former = incarnations.local();
        incarnations.setLocal(reincarnated.incarnation());
        if (reincarnated.clockSetBack()) {
            rescan();
        }
        for (ByteString key : Set.copyOf(ephemeralKeys.of(ports.self()))) {
            Optional.ofNullable(map().get(key))
                    .flatMap(MapEntryCodec::value)
                    .filter(value -> value.incarnation() == former)
                    .map(value -> new MapValue(
                            value.bytes(), value.expiresAt(), value.forgottenFrom(), reincarnated.incarnation()))
                    .ifPresent(value -> write(key, MapEntryCodec.encode(value), now));
        }
    }

    /** Reads all entries again, because their versions have changed without an event. */
    private void rescan() {
        map().replica().forEach(entry -> {
            MapKey key = MapEntryCodec.key(entry.key());
            if (key.isAll()) {
                rules.clear(key.map(), entry.version());
            }
        });
        map().forEach((key, value) -> refreshView(key));
    }

    private void scheduleWakeup(long now) {
        long next = broadcasts.flushThrottled(
                now, ports.members(), ports.hasBacklog().getAsBoolean());
        long expiry = expired.isEmpty() && outdated.isEmpty() ? expiries.nextDeadline() : 0;
        if (expiry != Long.MAX_VALUE) {
            long wait = expiry - ports.wallMillis().getAsLong();
            next = Math.min(next, now + Math.max(1, Math.min(wait, MAX_WAIT_MILLIS)));
        }
        if (next < wakeAt) {
            wakeAt = next;
            effects.emit(new StateOutput.ScheduleWakeUp(next - now));
        }
    }
}
