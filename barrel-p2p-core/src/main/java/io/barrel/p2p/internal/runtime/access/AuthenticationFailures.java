package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The peers with which authentication keeps failing, in either direction. A node with a wrong cookie proves no more
 * than an outsider does, but it gives a name and tries again. Only such failures count, and only while they recur. The
 * loop records them, and any thread asks for the problems; its monitor guards the failures.
 */
public final class AuthenticationFailures {

    private static final int MAX_PEERS = 256;

    /** Twice the interval at which a small cluster tries its seed nodes. */
    private static final long QUIET_MILLIS = 120_000;

    /** Longer than a node skips an address at which it has met its own name. */
    private static final long DUPLICATE_QUIET_MILLIS = 360_000;

    /** The failures that restarts and port scans cause, and those that the problems of the database cover. */
    private static final Set<AuthFailure> IGNORED = EnumSet.of(
            AuthFailure.SELF,
            AuthFailure.NAME_MISMATCH,
            AuthFailure.HANDSHAKE_TIMEOUT,
            AuthFailure.MALFORMED_MESSAGE,
            AuthFailure.DATABASE_MISMATCH,
            AuthFailure.DATABASE_UNAVAILABLE);

    private final boolean blankInCookie;
    private final LongSupplier millis;
    private final Consumer<NodeId> dialRefused;

    /** By the peer's name, or by the address dialled if it gave none. */
    private final Map<String, Failure> failures = new LruMap<>(MAX_PEERS);

    private record Failure(AuthFailure reason, String text, boolean confirmed, long until) {}

    /**
     * Has no failure yet.
     *
     * @param millis a monotonic clock
     * @param dialRefused gets the name of each node whose dial to this one fails in a way that counts
     */
    public AuthenticationFailures(AuthConfig config, LongSupplier millis, Consumer<NodeId> dialRefused) {
        this.dialRefused = dialRefused;
        this.blankInCookie = config.cookie().hasBlankEnds()
                || config.previousCookies().stream().anyMatch(Cookie::hasBlankEnds);
        this.millis = millis;
    }

    synchronized void onHandshakeCompleted(HandshakeReport report) {
        AuthFailure reason = report.failure();
        String peer = String.valueOf(report.node() == null ? report.address() : report.node());
        long now = millis.getAsLong();
        if (reason == null) {
            failures.remove(peer);
            failures.remove(report.address().toString());
        } else if (report.isDuplicate()) {
            failures.put(peer, new Failure(reason, describe(report), true, now + DUPLICATE_QUIET_MILLIS));
        } else if (counts(report, reason)) {
            Failure before = failures.get(peer);
            boolean repeated = before != null && now < before.until();
            failures.put(peer, new Failure(reason, describe(report), repeated, now + QUIET_MILLIS));
            NodeId caller = report.node();
            if (report.incoming() && caller != null) {
                dialRefused.accept(caller);
            }
        }
    }

    private static boolean counts(HandshakeReport report, AuthFailure reason) {
        boolean intended = !report.byPeer() && (reason == AuthFailure.REJECTED || reason == AuthFailure.REVOKED);
        return !IGNORED.contains(reason) && !intended && (report.node() != null || !report.incoming());
    }

    private static String describe(HandshakeReport report) {
        return (report.node() == null ? "" : report.node() + " at ") + report.address() + ": "
                + LogSafeText.of(report.detail(), 500);
    }

    /** One problem for each reason. */
    public synchronized Stream<Problem> problems() {
        long now = millis.getAsLong();
        failures.values().removeIf(failure -> now >= failure.until());
        return failures.values().stream()
                .filter(Failure::confirmed)
                .collect(Collectors.groupingBy(Failure::reason))
                .values()
                .stream()
                .map(this::problem);
    }

    private Problem problem(List<Failure> alike) {
        Failure last = alike.get(alike.size() - 1);
        String others = alike.size() == 1 ? "" : "several peers, last with ";
        return ProblemCode.AUTHENTICATION_FAILING.warning(
                last.reason().word(), "Authentication fails with " + others + last.text() + ".", fix(last.reason()));
    }

    private String fix(AuthFailure reason) {
        return switch (reason) {
            case COOKIE_MISMATCH ->
                "If both nodes belong to one cluster, give them the same barrel.p2p.cookie. If they belong to different"
                        + " environments, correct the seed nodes instead."
                        + (blankInCookie
                                ? " A cookie of this node begins or ends with white space, which counts."
                                : "");
            case SELF, STALE_INCARNATION, CHANNEL_BINDING_FAILED ->
                "Give each node its own barrel.p2p.node-name, data directory and certificate.";
            case KEY_MISMATCH, UNTRUSTED_KEY, REVOKED ->
                "If the refused node belongs here under that name, read identity.publicKey from its /actuator/p2p/auth,"
                        + " and POST it as publicKey to /actuator/p2p/trust/{node} on each member. If the endpoint is"
                        + " read-only, write it to keys/trusted/{node}.pub in each member's data directory, and restart"
                        + " the members one by one; in a StatefulSet, delete their pods, because a rollout stalls at"
                        + " the refused one. If the node does not belong here, stop it.";
            default -> "The log of the refused node names the setting to check. If it does not belong here, stop it.";
        };
    }
}
