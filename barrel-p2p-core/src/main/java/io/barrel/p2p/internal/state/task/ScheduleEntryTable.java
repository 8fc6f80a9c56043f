package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.schedule.JobOperationException.Reason;
import io.barrel.p2p.schedule.JobRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the replicated entries of one topic, by name. On the loop, except for {@link #all}, which is a
 * concurrent map.
 */
public final class ScheduleEntryTable {

    /**
     * When a node creates a job that it does not know, the revision is this number minus the wall-clock time. So the
     * earlier of two such entries wins, and a later definition wins over both, because its revision is a timestamp,
     * which is greater.
     */
    private static final long CREATED_REVISION_BASE = 1L << 43;

    /** An unchanged entry is rewritten only when its expiry is more than this short of the full retention. */
    public static final long MARGIN_MILLIS = 86_400_000L;

    /**
     * If all work is leased, the end of an occurrence takes this many steps. So it wins over an unfinished attempt that
     * a former holder stores late.
     */
    private static final int FINISHING_STEPS = 8;

    private final String topic;
    private final StatePorts ports;
    private final long maxSkewMillis;
    private final BooleanSupplier isSynchronized;
    private final ToLongFunction<JobState> retentionMillis;
    private final Consumer<ReplicaEntry> writes;
    private final Map<String, ScheduleEntry> entries = new ConcurrentHashMap<>();
    private final Map<String, FinishedTick> finishedTicks = new HashMap<>();

    /** The latest tick that ran to its end, among all entries with the same revision. */
    private record FinishedTick(long revision, long tick) {}

    /**
     * Creates an object without entries.
     *
     * @param retentionMillis how long all nodes keep an entry with that state after it was written; 0 forever
     * @param writes replicates an entry of this node
     */
    public ScheduleEntryTable(
            String topic,
            StatePorts ports,
            long maxSkewMillis,
            BooleanSupplier isSynchronized,
            ToLongFunction<JobState> retentionMillis,
            Consumer<ReplicaEntry> writes) {
        this.topic = topic;
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.isSynchronized = isSynchronized;
        this.retentionMillis = retentionMillis;
        this.writes = writes;
    }

    String topic() {
        return topic;
    }

    /** All entries. Any thread may read them. */
    public Map<String, ScheduleEntry> all() {
        return entries;
    }

    /** Stores the latest entry of a name. Returns the previous state. */
    public @Nullable JobState update(ScheduleEntry entry) {
        ScheduleEntry before = entries.put(entry.name(), entry);
        JobState state = entry.state();
        if (state != null && (state.lastFinishedTick() != 0 || finishedTicks.containsKey(entry.name()))) {
            finishedTicks.merge(
                    entry.name(), new FinishedTick(entry.revision(), state.lastFinishedTick()), this::later);
        }
        return before == null ? null : before.state();
    }

    /** The later of two finished ticks, but not one from the future: the clock that wrote it was ahead. */
    private FinishedTick later(FinishedTick before, FinishedTick now) {
        boolean ahead = before.tick() > wall() + maxSkewMillis;
        return ahead || before.revision() != now.revision() || before.tick() < now.tick() ? now : before;
    }

    public void remove(String name) {
        entries.remove(name);
        finishedTicks.remove(name);
    }

    /** This node's clock was ahead. Returns the entries that it wrote since then. */
    public List<ScheduleEntry> futureDatedEntries() {
        finishedTicks.clear();
        return entries.values().stream()
                .filter(entry -> ports.clock().isAhead(entry.revision()))
                .toList();
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }

    public @Nullable ScheduleEntry entry(String name) {
        return entries.get(name);
    }

    /** The state of that name; null if there is no entry, or this version cannot read it. */
    public @Nullable JobState state(String name) {
        ScheduleEntry entry = entries.get(name);
        return entry == null ? null : entry.state();
    }

    /**
     * Writes a new state. It loses to what users write, whether or not this node has seen that. The first state of a
     * name loses to any entry that other nodes have.
     */
    public void update(String name, JobState state) {
        ScheduleEntry before = entries.get(name);
        if (before == null) {
            put(name, Math.max(0, CREATED_REVISION_BASE - wall()), 0, state);
            return;
        }
        long retention = retentionMillis.applyAsLong(state);
        boolean isRetained = retention == 0 || before.forgottenFrom() - wall() >= retention - MARGIN_MILLIS;
        if (!isRetained || !state.equals(before.state())) {
            boolean finishes = ports.alwaysLeased() && state.lastFinishedTick() > reached(name);
            int step = before.step() + (finishes ? FINISHING_STEPS : 1);
            // After the greatest step comes the first one of the next revision.
            put(name, before.revision() + (Integer.compareUnsigned(step, before.step()) < 0 ? 1 : 0), step, state);
        }
    }

    /** Asks the node that runs a job or a reminder to interrupt it. What ends the run meanwhile takes precedence. */
    public CommandResult requestInterrupt(String name) {
        JobState state = state(name);
        if (!isSynchronized()) {
            return Reason.NOT_SYNCHRONIZED.answer();
        }
        if (state == null || !state.isRunning()) {
            return Reason.NOT_RUNNING.answer();
        }
        update(name, state.interrupted());
        return CommandResult.DONE;
    }

    /** Writes a new definition. It wins over every entry that other nodes write before they receive it. */
    public void declare(String name, JobState state) {
        put(name, ports.clock().now(), 0, state);
    }

    /** Cancels a reminder as of a timestamp, whether or not this node knows it; 0 for now. */
    public void cancel(String name, long revision) {
        put(name, revision == 0 ? ports.clock().now() : revision, 0, JobState.CANCELLED);
    }

    private void put(String name, long revision, int step, JobState state) {
        long retention = retentionMillis.applyAsLong(state);
        long forgottenFrom = retention == 0 ? 0 : wall() + retention;
        ScheduleEntry entry =
                new ScheduleEntry(topic, name, revision, step, ports.self(), forgottenFrom, runs(name, state), state);
        // A finished reminder is kept only so that all nodes learn that it is finished. Jobs have no payload.
        writes.accept(ScheduleCodec.encode(entry, retention == 0 ? state : state.withoutPayload()));
    }

    /** The last runs of a job that now has that state. Those of reminders are not replicated. */
    private ByteString runs(String name, JobState state) {
        ScheduleEntry before = entries.get(name);
        if (before == null || !topic.equals(ScheduleCodec.JOBS)) {
            return ByteString.EMPTY;
        }
        JobRun ended = state.endedSince(before.state(), wall());
        return ended == null
                ? before.runs()
                : ScheduleCodec.runs(RunHistory.with(ScheduleCodec.runs(before.runs()), ended));
    }

    /** The latest tick that is finished, as far as this node knows; 0 if there is none. */
    long reached(String name) {
        FinishedTick latest = finishedTicks.get(name);
        return latest == null ? 0 : latest.tick();
    }

    /** Whether this node knows what the others know. Then a job without an entry is a new one. */
    public boolean isSynchronized() {
        return isSynchronized.getAsBoolean();
    }
}
