package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.GroupView;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.scope.NodeNames;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.scope.ScopeCodec;
import io.barrel.p2p.shaded.protobuf.ByteString;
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
 * Applies the scope of a node to the entries of jobs (docs/protocol.md, Scopes). A job has one entry in each scope. While
 * an application runs with and without its scope, the later of its two entries is copied over the other, with its version,
 * so that all its nodes go on from the same state. On the loop.
 */
final class JobScopes {

    /** Begins the name in the key of a job with a scope. No job of e3651f1 can have such a name. */
    private static final String MARK = "\u001f";

    private static final int PREFIX_LENGTH = MARK.length() + ScopeCodec.TAG_LENGTH;

    /** When the entry without a scope expires after its application has stopped using it. */
    private static final long LEFT_MILLIS = 30_000;

    /** An entry that expires within this time is not copied. Longer than clocks may differ. */
    private static final long EXPIRING_MILLIS = 300_000;

    private final PartPorts ports;
    private final ClaimView claims;
    private final Scope scope;
    private final String prefix;
    private final Function<ByteString, @Nullable ReplicaEntry> reads;
    private final Consumer<ReplicaEntry> writes;

    /** By job, the key prefixes of other scopes whose entries this node may have to copy. */
    private final Map<String, Set<String>> others = new HashMap<>();

    JobScopes(
            PartPorts ports,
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
    static String job(String name) {
        return name.startsWith(MARK) && name.length() > PREFIX_LENGTH ? name.substring(PREFIX_LENGTH) : name;
    }

    /** The key of a job of this node. */
    ByteString key(String job) {
        return ScheduleCodec.key(prefix + job);
    }

    /** Writes the entry of a job, which was encoded without a scope. */
    void write(ReplicaEntry entry) {
        writes.accept(JobScopeCodec.withScope(entry, key(JobScopeCodec.name(entry)), scope));
    }

    /**
     * An entry was written or removed. Returns whether it is that of this node's scope.
     *
     * @param name the name in its key
     */
    boolean changed(String name, boolean exists) {
        String job = job(name);
        String of = name.substring(0, name.length() - job.length());
        if (of.equals(prefix)) {
            return true;
        }
        if (exists && (of.isEmpty() || prefix.isEmpty())) {
            others.computeIfAbsent(job, key -> new TreeSet<>()).add(of);
        } else {
            others.computeIfPresent(job, (key, all) -> all.remove(of) && all.isEmpty() ? null : all);
        }
        return false;
    }

    /** Copies what nodes that share a job with this one have written under another key. */
    void follow(String job) {
        for (ReplicaEntry other : others(job)) {
            ReplicaEntry own = reads.apply(key(job));
            if (isLater(other, own) && !isExpiring(other) && isShared(job, other, own)) {
                copy(other, key(job));
            }
        }
    }

    /**
     * Brings the entries under other keys up to date, as far as their nodes cannot do that themselves.
     *
     * @param has whether this node has the job
     */
    void lead(String job, boolean has, boolean isSynchronized) {
        boolean copies = has && !prefix.isEmpty();
        ReplicaEntry own = copies || others.containsKey(job) ? reads.apply(key(job)) : null;
        if (own == null) {
            return;
        }
        GroupView group = claims.group(JobKeeper.NAMES.group(job));
        ByteString plain = ScheduleCodec.key(job);
        if (copies && group.sharing().earlierRelease() && isLater(own, reads.apply(plain))) {
            copy(own, plain);
        }
        for (ReplicaEntry other : others(job)) {
            if (ports.self().equals(runner(other)) && !ports.self().equals(runner(own))) {
                endRun(other, own);
            } else if (copies && isSynchronized && isLeft(job, other, own, group)) {
                expire(job, own);
            }
        }
    }

    private List<ReplicaEntry> others(String job) {
        Set<String> prefixes = others.get(job);
        return prefixes == null
                ? List.of()
                : prefixes.stream()
                        .<ReplicaEntry>mapMulti((of, entries) -> {
                            ReplicaEntry entry = reads.apply(ScheduleCodec.key(of + job));
                            if (entry != null) {
                                entries.accept(entry);
                            }
                        })
                        .toList();
    }

    private boolean isShared(String job, ReplicaEntry other, @Nullable ReplicaEntry own) {
        NodeId writer = ScheduleCodec.writer(other);
        Scope of = writerScope(other);
        NodeId runner = runner(other);
        if (runner != null && !runner.equals(writer) && !runner.equals(ports.self()) && !takesPart(job, runner)) {
            // It may belong to another application, and then this node would never learn of the end of its run.
            return own != null && runner.equals(runner(own)) && scope.shares(of);
        }
        return scope.shares(of)
                || (of.name().isPresent() && takesPart(job, writer))
                || (own != null && writer.equals(runner(own)));
    }

    private Scope writerScope(ReplicaEntry entry) {
        Scope sent = JobScopeCodec.scope(entry);
        return sent != null ? sent : NodeNames.scopeOf(ScheduleCodec.writer(entry), ports.self(), scope);
    }

    private boolean takesPart(String job, NodeId node) {
        return claims.group(JobKeeper.NAMES.group(job)).participants().stream()
                .anyMatch(participant -> participant.node().equals(node));
    }

    /** Another entry names this node as the runner. Its nodes would wait for that run as long as this node is up. */
    private void endRun(ReplicaEntry other, ReplicaEntry own) {
        if (isLater(own, other)) {
            copy(own, other.key());
            return;
        }
        // Another application has written it since. It stays theirs, and they run the occurrence.
        ScheduleEntry entry = ScheduleCodec.decode(other);
        JobState state = entry.state();
        Runner runner = state == null ? null : state.runner();
        if (state != null && runner != null) {
            ReplicaEntry ended = ScheduleCodec.encode(entry, state.ended(runner, Result.PUT_BACK, wall()));
            writes.accept(nextStep(JobScopeCodec.withScope(ended, other.key(), writerScope(other))));
        }
    }

    /** Whether the unscoped entry is obsolete, and this node is responsible for expiring it. */
    private boolean isLeft(String job, ReplicaEntry plain, ReplicaEntry own, GroupView group) {
        Fence holder = group.holder(0);
        return holder != null
                && holder.holder().equals(ports.self())
                && !group.sharing().usedWithoutScope()
                && runner(own) == null
                && !isExpiring(plain)
                && !isLater(plain, own)
                && isShared(job, plain, own);
    }

    /** Otherwise nodes without a scope would report for a week that no node has the job. */
    private void expire(String job, ReplicaEntry own) {
        ReplicaEntry later = nextStep(JobScopeCodec.withScope(own, own.key(), scope));
        writes.accept(later);
        copy(JobScopeCodec.withExpiry(later, wall() + LEFT_MILLIS), ScheduleCodec.key(job));
    }

    private ReplicaEntry nextStep(ReplicaEntry entry) {
        ScheduleEntry of = ScheduleCodec.decode(entry);
        int step = of.step() + 1;
        return new ReplicaEntry(
                entry.key(),
                ScheduleCodec.version(of.revision() + (step == 0 ? 1 : 0), step, ports.self()),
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
        Runner runner = state == null ? null : state.runner();
        return runner == null ? null : runner.node();
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }
}
