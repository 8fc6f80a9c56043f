package io.barrel.p2p.internal.client;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.protocol.swim.RosterView;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The roster of a node that may be started and stopped; empty while the node does not run. Any thread. */
public final class RosterClient implements Roster, Capability {

    private final Supplier<Optional<RosterView>> running;
    private final NotRunning notRunning;
    private final int release;

    /**
     * The roster of the node that currently runs.
     *
     * @param running the running node; empty while none runs
     * @param version of this node, as in {@link Member#version}
     */
    public RosterClient(Supplier<Optional<RosterView>> running, NotRunning notRunning, String version) {
        this.running = running;
        this.notRunning = notRunning;
        this.release = RosterView.releaseOf(version);
    }

    private Optional<RosterView> now() {
        Optional<RosterView> now = running.get();
        if (now.isEmpty()) {
            notRunning.warnIfNotStarted("list the members");
        }
        return now;
    }

    @Override
    public List<Member> members() {
        return now().map(Roster::members).orElse(List.of());
    }

    @Override
    public int count(MemberStatus status) {
        return now().map(roster -> roster.count(status)).orElse(0);
    }

    @Override
    public Optional<Member> member(NodeId node) {
        return now().flatMap(roster -> roster.member(node));
    }

    @Override
    public List<Suspicion> suspicions() {
        return now().map(Roster::suspicions).orElse(List.of());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (MemberStatus status : MemberStatus.values()) {
            Gauge.builder("barrel.p2p.roster.members", running, source -> count(source, status))
                    .description("Members of the cluster")
                    .tag("status", status.word())
                    .register(registry);
        }
    }

    private static int count(Supplier<Optional<RosterView>> running, MemberStatus status) {
        return running.get().map(roster -> roster.count(status)).orElse(0);
    }

    @Override
    public void registerChecks(Problems problems) {
        // A member that runs refutes a suspicion sooner.
        problems.check(Duration.ofSeconds(1), () -> count(MemberStatus.SUSPECT) == 0 ? Stream.empty() : suspects());
        problems.check(() -> running.get().stream()
                .filter(roster -> roster.oldestRelease() < release - 1)
                .flatMap(roster -> roster.members().stream())
                .flatMap(this::tooOld));
    }

    /** Reports a present member whose version is more than one release behind that of this node. */
    private Stream<Problem> tooOld(Member member) {
        String version = member.version();
        if (!member.status().isPresent() || version == null || RosterView.releaseOf(version) >= release - 1) {
            return Stream.empty();
        }
        return Stream.of(ProblemCode.GUARANTEE_WEAKENED.warning(
                member.node().value(),
                "It runs Barrel P2P " + version + ", and this node runs release " + release
                        + ". Only consecutive releases work in one cluster, so data may be lost"
                        + " and work may run twice.",
                "Upgrade one release at a time: every node must run release " + (release - 1)
                        + " before the first one runs release " + release
                        + ". To skip releases, see docs/upgrading.md."));
    }

    private Stream<Problem> suspects() {
        return running.get().stream()
                .flatMap(roster -> roster.withStatus(MemberStatus.SUSPECT).stream())
                .sorted(Comparator.comparing(Member::node))
                .map(
                        member -> ProblemCode.MEMBER_SUSPECTED.warning(
                                member.node().value(),
                                Objects.toString(member.accuser(), "Another node")
                                        + " cannot reach it. Unless it answers, it is marked dead.",
                                "Check whether its process is down, in a GC pause or short of CPU, and check the network to it."));
    }
}
