package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.scope.NodeNames;
import io.barrel.p2p.internal.state.scope.ScopeCodec;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.RunOwner;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies the scope of a node to the entries of jobs (docs/contributing/protocol.md, Scopes). A job has one entry in
 * each scope. While an application runs with and without its scope, the later of its two entries is copied over the
 * other, with its version, so that all its nodes go on from the same state. On the loop.
 */
public final class JobScopes {

    /** Begins the name in the key of a job with a scope. No job of release 2 can have such a name. */
    private static final String MARK = "\u001f";

    private static final int PREFIX_LENGTH = MARK.length() + ScopeCodec.TAG_LENGTH;

    /** When the entry without a scope expires after its application has stopped using it. */
    private static final long UNUSED_EXPIRY_MILLIS = 30_000;

    /** An entry that expires within this time is not copied. Longer than clocks may differ. */
    private static final long EXPIRING_MILLIS = 300_000;

    private final StatePorts ports;
    private final ClaimView claims;
    private final Scope scope;
    private final String prefix;
    private final Function<ByteString, @Nullable ReplicaEntry> reads;
    private final Consumer<ReplicaEntry> writes;

    /** By job, the key prefixes of other scopes whose entries this node may have to copy. */
    private final Map<String, Set<String>> others = new HashMap<>();

    public JobScopes(
            StatePorts ports,
            ClaimView claims,
            Function<ByteString, @Nullable ReplicaEntry> reads,
            Consumer<ReplicaEntry> writes) {
        this.ports = ports;
        this.claims = claims;
        this.scope = claims.scope();
        this.prefix = scope.name().isEmpty() ? "" : MARK + ScopeCodec.tag(scope);
        this.reads = reads;
        this.writes = writes;
    }

    /** The job that the name in a key stands for, whatever its scope. */
    public static String job(String name) {
        return name.startsWith(MARK) && name.length() > PREFIX_LENGTH ? name.substring(PREFIX_LENGTH) : name;
    }

    /** The key of a job of this node. */
    public ByteString key(String job) {
        return ScheduleCodec.key(prefix + job);
    }

    /** Writes the entry of a job, which was encoded without a scope. */
    public void write(ReplicaEntry entry) {
        writes.accept(JobScopeCodec.withScope(entry, key(JobScopeCodec.name(entry)), scope));
    }

    /**
     * An entry was written or removed. Returns whether it is that of this node's scope.
     *
     * @param name the name in its key
     */
    public boolean onEntryChanged(String name, boolean exists) {
        String job = job(name);
        String entryPrefix = name.substring(0, name.length() - job.length());
        if (entryPrefix.equals(prefix)) {
            return true;
        }
        if (exists && (entryPrefix.isEmpty() || prefix.isEmpty())) {
            others.computeIfAbsent(job, key -> new TreeSet<>()).add(entryPrefix);
        } else {
            others.computeIfPresent(job, (key, all) -> all.remove(entryPrefix) && all.isEmpty() ? null : all);
        }
        return false;
    }

    /** Copies what nodes that share a job with this one have written under another key. */
    public void pullFromOtherScopes(String job) {
        if (others.containsKey(job)
                && claims.group(JobScheduler.NAMES.group(job)).yields()) {
            // The entry under the key of this node is that of another application.
            return;
        }
        for (ReplicaEntry other : others(job)) {
            ReplicaEntry local = reads.apply(key(job));
            if (isLater(other, local) && !isExpiring(other) && isShared(job, other, local)) {
                copy(other, key(job));
            }
        }
    }

    /**
     * Brings the entries under other keys up to date, as far as their nodes cannot do that themselves.
     *
     * @param has whether this node has the job
     */
    public void pushToOtherScopes(String job, boolean has, boolean isSynchronized) {
        ReplicaEntry local = others.containsKey(job) ? reads.apply(key(job)) : null;
        if (local == null) {
            return;
        }
        GroupView group = claims.group(JobScheduler.NAMES.group(job));
        for (ReplicaEntry other : others(job)) {
            if (ports.self().equals(runner(other)) && !ports.self().equals(runner(local))) {
                endRun(other, local);
            } else if (has && !prefix.isEmpty() && isSynchronized && isObsolete(job, other, local, group)) {
                expire(job, local);
            }
        }
    }

    private List<ReplicaEntry> others(String job) {
        Set<String> prefixes = others.get(job);
        return prefixes == null
                ? List.of()
                : prefixes.stream()
                        .<ReplicaEntry>mapMulti((otherPrefix, entries) -> {
                            ReplicaEntry entry = reads.apply(ScheduleCodec.key(otherPrefix + job));
                            if (entry != null) {
                                entries.accept(entry);
                            }
                        })
                        .toList();
    }

    private boolean isShared(String job, ReplicaEntry other, @Nullable ReplicaEntry local) {
        NodeId writer = ScheduleCodec.writer(other);
        Scope writerScope = writerScope(other);
        NodeId runner = runner(other);
        if (runner != null && !runner.equals(writer) && !runner.equals(ports.self()) && !isParticipant(job, runner)) {
            // The runner may belong to another application, and then this node would never learn of the end of its run.
            return local != null && runner.equals(runner(local)) && scope.shares(writerScope);
        }
        return scope.shares(writerScope)
                || (writerScope.name().isPresent() && isParticipant(job, writer))
                || (local != null && writer.equals(runner(local)));
    }

    private Scope writerScope(ReplicaEntry entry) {
        Scope sent = JobScopeCodec.scope(entry);
        return sent != null ? sent : NodeNames.scopeOf(ScheduleCodec.writer(entry), ports.self(), scope);
    }

    private boolean isParticipant(String job, NodeId node) {
        return claims.group(JobScheduler.NAMES.group(job)).participants().stream()
                .anyMatch(participant -> participant.node().equals(node));
    }

    /** Another entry names this node as the runner. Its nodes would wait for that run as long as this node is up. */
    private void endRun(ReplicaEntry other, ReplicaEntry local) {
        if (isLater(local, other)) {
            copy(local, other.key());
            return;
        }
        // Another application has written the entry since. It keeps the entry, and its nodes run the occurrence.
        ScheduleEntry entry = ScheduleCodec.decode(other);
        JobState state = entry.state();
        RunOwner runner = state == null ? null : state.runner();
        if (state != null && runner != null) {
            ReplicaEntry ended = ScheduleCodec.encode(entry, state.requeued(wall()));
            writes.accept(nextStep(JobScopeCodec.withScope(ended, other.key(), writerScope(other))));
        }
    }

    /** Whether the unscoped entry is obsolete, and this node is responsible for expiring it. */
    private boolean isObsolete(String job, ReplicaEntry unscoped, ReplicaEntry local, GroupView group) {
        Fence holder = group.holder(0);
        return holder != null
                && holder.holder().equals(ports.self())
                && !group.sharing().usedWithoutScope()
                && runner(local) == null
                && !isExpiring(unscoped)
                && !isLater(unscoped, local)
                && isShared(job, unscoped, local);
    }

    /**
     * Lets the entry without a scope expire, or nodes without a scope would report for a week that no node has the job.
     */
    private void expire(String job, ReplicaEntry local) {
        ReplicaEntry later = nextStep(JobScopeCodec.withScope(local, local.key(), scope));
        writes.accept(later);
        copy(JobScopeCodec.withExpiry(later, wall() + UNUSED_EXPIRY_MILLIS), ScheduleCodec.key(job));
    }

    private ReplicaEntry nextStep(ReplicaEntry entry) {
        ScheduleEntry decoded = ScheduleCodec.decode(entry);
        int step = decoded.step() + 1;
        return new ReplicaEntry(
                entry.key(),
                ScheduleCodec.version(decoded.revision() + (step == 0 ? 1 : 0), step, ports.self()),
                entry.value());
    }

    private void copy(ReplicaEntry entry, ByteString key) {
        writes.accept(new ReplicaEntry(key, entry.version(), entry.value()));
    }

    private boolean isExpiring(ReplicaEntry entry) {
        long from = ScheduleCodec.forgottenFrom(entry);
        return from != 0 && from - wall() < EXPIRING_MILLIS;
    }

    private static boolean isLater(ReplicaEntry entry, @Nullable ReplicaEntry other) {
        return other == null
                || ByteString.unsignedLexicographicalComparator().compare(entry.version(), other.version()) > 0;
    }

    private static @Nullable NodeId runner(ReplicaEntry entry) {
        JobState state = ScheduleCodec.decode(entry).state();
        RunOwner runner = state == null ? null : state.runner();
        return runner == null ? null : runner.node();
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }
}
