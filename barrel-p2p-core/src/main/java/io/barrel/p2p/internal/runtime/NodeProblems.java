package io.barrel.p2p.internal.runtime;

import static java.util.Objects.requireNonNull;

import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.internal.runtime.engine.LoopbackGuard;
import io.barrel.p2p.internal.runtime.engine.NodeEngine;
import io.barrel.p2p.internal.runtime.engine.SharedState;
import io.barrel.p2p.internal.runtime.join.ContactResults;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.SyncStatus;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of a node as a whole and of its place in the cluster. They outlast its runs. Any thread but the loop. */
final class NodeProblems {

    /** How long the first node of a cluster may wait for the next one, or for DNS to list it. */
    private static final Duration STARTUP_GRACE = Duration.ofSeconds(30);

    private final SharedState shared;
    private final NodeLifecycle lifecycle;

    NodeProblems(SharedState shared, NodeLifecycle lifecycle) {
        this.shared = shared;
        this.lifecycle = lifecycle;
    }

    void register() {
        shared.problems.check(this::stopped);
        whileRunning(Duration.ZERO, NodeEngine::pauseProblems);
        whileRunning(Duration.ZERO, NodeProblems::withoutPeers);
        whileRunning(Duration.ZERO, this::cannotSynchronize);
        whileRunning(STARTUP_GRACE, this::stillSynchronizing);
        whileRunning(Duration.ZERO, engine -> publicCookie());
        whileRunning(Duration.ZERO, engine -> forceStart());
        whileRunning(Duration.ZERO, this::archivedCodec);
        whileRunning(STARTUP_GRACE, engine -> isLast(engine) ? Stream.empty() : engine.discoveryProblems());
    }

    private void whileRunning(Duration gracePeriod, Function<NodeEngine, Stream<Problem>> check) {
        shared.problems.check(gracePeriod, () -> lifecycle.running().stream().flatMap(check));
    }

    private Stream<Problem> stopped() {
        NodeFailure failure = lifecycle.failure().orElse(null);
        if (failure != null) {
            return Stream.of(ProblemCode.NODE_STOPPED.error(
                    null, "An error has stopped the node: " + failure.problem(), failure.remedy()));
        }
        return lifecycle.running().isPresent()
                ? Stream.empty()
                : Stream.of(ProblemCode.NODE_STOPPED.warning(
                        null, "The node is stopped.", "Start it, unless the application is starting or stopping."));
    }

    /** A node whose peers have stopped is expected to find nobody. */
    private static boolean isLast(NodeEngine engine) {
        NodeInfo info = engine.info();
        return info.state() != NodeState.JOINED && info.departedPeers() > 0 && !engine.isRefused();
    }

    /** A neighbour whose view is full drops a node, which then suspects nobody and soon has another. */
    private static boolean isBetweenNeighbours(NodeEngine engine) {
        return engine.roster().count(MemberStatus.SUSPECT) + engine.roster().count(MemberStatus.DEAD) == 0
                && engine.timeInState().compareTo(Problem.GRACE_PERIOD) < 0;
    }

    private static Stream<Problem> withoutPeers(NodeEngine engine) {
        NodeInfo info = engine.info();
        if (engine.joinStatus() == JoinStatus.DISPLACED) {
            return Stream.of(
                    ProblemCode.NODE_ISOLATED.error(
                            "displaced",
                            "A later start of this node, as from a copy of its data directory, has taken its place. This process"
                                    + " starts no work, its writes fail, and its last writes may be only in "
                                    + info.dataDir() + ".",
                            "Stop the other process, and this one returns with those writes. Or POST to /actuator/p2p/store/export"
                                    + " here, POST the result to /actuator/p2p/store/import on a member, and stop this process."));
        }
        if (info.state() == NodeState.ISOLATED && !isBetweenNeighbours(engine)) {
            return Stream.of(ProblemCode.NODE_ISOLATED.error(
                    null,
                    "This node has lost all its peers, and keeps trying its seed nodes. Broadcasts from and to it are"
                            + " lost. Without a database, it takes no work if it has lost two or more members together,"
                            + " unless barrel.p2p.claim.during-partition is availability.",
                    checkNetwork(engine)));
        }
        ContactResults tried = engine.contactResults();
        if (info.state() != NodeState.JOINING
                || tried.reasons().isEmpty()
                || isLast(engine)
                || isUnverified(engine)
                || engine.timeInState().compareTo(tried.mayBeFirst() ? STARTUP_GRACE : Problem.GRACE_PERIOD) < 0) {
            return Stream.empty();
        }
        String reasons = tried.reasons().entrySet().stream()
                .map(reason -> reason.getKey() + ": " + reason.getValue())
                .collect(Collectors.joining("; "));
        Problem problem = ProblemCode.NOT_JOINED.warning(
                null,
                "This node has found no node to join. If others run, it works apart from them, with stale data"
                        + " and without their broadcasts. " + reasons + ".",
                engine.isRefused() ? "Authentication fails: fix the cause named above." : checkNetwork(engine));
        return Stream.of(problem);
    }

    /** The registry reports that, with its own cause and fix. */
    private static boolean isUnverified(NodeEngine engine) {
        return engine.joinStatus() == JoinStatus.AWAITING_DATABASE || engine.joinStatus() == JoinStatus.UNVERIFIED;
    }

    private static String checkNetwork(NodeEngine engine) {
        if (engine.contactResults().boundToLoopback()) {
            return "To reach other hosts, set barrel.p2p.cookie. Also remove barrel.p2p.bind-address, or set it to an"
                    + " IP address of this host that is not a loopback address. Debian and Ubuntu resolve a host's own"
                    + " name to loopback. If all nodes are on this host, check that the others run.";
        }
        return "Check that the other nodes run, and repair those that crash. If they run, check that"
                + " barrel.p2p.contact-nodes or the discovery names their listen ports, and that UDP"
                + " (not TCP) passes between those and port "
                + engine.info().self().address().port()
                + " of this node. Also check that no node is short of heap or CPU (node_pausing).";
    }

    private Stream<Problem> cannotSynchronize(NodeEngine engine) {
        SyncStatus sync = lifecycle.capabilities.synchronization.status();
        if (sync.state() == SyncState.FULL) {
            return Stream.of(ProblemCode.NOT_SYNCHRONIZED.error(
                    null, sync.problem().orElseThrow(), "Restart this node with more heap."));
        }
        if (isPending(sync) && engine.joinStatus() == JoinStatus.REFUSED) {
            return notSynchronized(
                    "authentication with its seed nodes fails", "Compare its cookie, keys and clock with theirs.");
        }
        return Stream.empty();
    }

    /** A node passes through this after each start and each pause. */
    private Stream<Problem> stillSynchronizing(NodeEngine engine) {
        SyncStatus sync = lifecycle.capabilities.synchronization.status();
        if (!isPending(sync)
                || engine.joinStatus() == JoinStatus.REFUSED
                || engine.hasForeignData()
                || isUnverified(engine)) {
            return Stream.empty();
        }
        StartWait wait = engine.startStatus().awaited();
        if (wait != null && !sync.hasBeenSynchronized() && wait.reason() != StartWait.Reason.SEARCHING) {
            return requireNonNull(shared.dataUse.get()).holdsApplication()
                    ? Stream.of(ProblemCode.NOT_SYNCHRONIZED.warning(null, wait.cause(), wait.fix()))
                    : Stream.empty();
        }
        return sync.state() == SyncState.WAITING
                ? notSynchronized("no peer has answered", checkNetwork(engine))
                : notSynchronized(
                        "it has " + sync.entries() + " of " + sync.expectedEntries() + " entries",
                        "Wait while that number grows. If it does not, check the network to its peers, and its database if it has one.");
    }

    private static boolean isPending(SyncStatus sync) {
        return sync.state() == SyncState.WAITING || sync.state() == SyncState.SYNCHRONIZING;
    }

    private static Stream<Problem> notSynchronized(String why, String fix) {
        return Stream.of(ProblemCode.NOT_SYNCHRONIZED.warning(
                null, "This node fires no reminders and starts no jobs until it is synchronized: " + why + ".", fix));
    }

    private Stream<Problem> forceStart() {
        return shared.options(StartConfig.class).filter(StartConfig::forceStart).stream()
                .map(config -> ProblemCode.FORCE_START.warning(
                        null,
                        "barrel.p2p.force-start is set, so each start goes on with this node's own data, even if other"
                                + " nodes have newer data.",
                        "Remove the property as soon as the cluster runs."));
    }

    private Stream<Problem> publicCookie() {
        AuthConfig auth = shared.config.auth();
        if (auth.cookie().isPublic()
                || LoopbackGuard.requiresAPin(auth)
                || auth.previousCookies().stream().noneMatch(Cookie::isPublic)) {
            return Stream.empty();
        }
        return Stream.of(ProblemCode.PUBLIC_COOKIE.warning(
                null,
                "This node still accepts a public cookie, such as the default. Anybody who reaches its UDP port can"
                        + " join, and read and change its data.",
                "Remove it from barrel.p2p.previous-cookies as soon as all nodes have the new cookie."));
    }

    private Stream<Problem> archivedCodec(NodeEngine engine) {
        return Stream.ofNullable(engine.info().quicCodec())
                .filter(codec -> codec.contains("incubator") && !shared.runtime.isForTests())
                .map(codec -> ProblemCode.CODEC_ARCHIVED.advice(
                        null,
                        "The QUIC codec " + codec + " is archived, and gets no security fixes.",
                        "For production, replace the starter with barrel-p2p-spring-boot-starter-netty-quic. Without"
                                + " Spring, replace the core with barrel-p2p-netty-quic."));
    }
}
