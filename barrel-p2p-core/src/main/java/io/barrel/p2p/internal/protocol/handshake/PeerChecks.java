package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.error.DurationText;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.security.KeySuccession;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates a peer during the handshake. Each check returns, or throws a {@link HandshakeException} whose detail
 * names the values of both sides.
 */
record PeerChecks(LocalAuthContext local) {

    /** The end of the year 9999. */
    private static final long MAX_CLOCK_MILLIS = 253_402_300_799_999L;

    /** The peer is not this node itself, and is the node that was dialled. */
    void name(AuthMessage.Hello peer, @Nullable NodeId expected) {
        if (peer.node().equals(local.self()) && peer.publicKey().equals(local.publicKey())) {
            throw new HandshakeException(AuthFailure.SELF, HandshakeReport.ITSELF);
        }
        if (peer.node().equals(local.self()) || peer.publicKey().equals(local.publicKey())) {
            throw new HandshakeException(
                    AuthFailure.SELF,
                    "the peer calls itself " + peer.node() + " with key "
                            + peer.publicKey().fingerprint() + ", this node is " + local.self() + " with key "
                            + local.publicKey().fingerprint());
        }
        if (expected != null && !expected.equals(peer.node())) {
            throw new HandshakeException(
                    AuthFailure.NAME_MISMATCH, "dialled " + expected + " but " + peer.node() + " answered");
        }
    }

    /**
     * Neither the peer's name nor the key it presents is revoked. Checked again at the end, because a revocation may
     * have arrived meanwhile.
     */
    void revocation(AuthMessage.Hello peer) {
        NodeId node = peer.node();
        if (local.revoked().isNodeRevoked(node)) {
            throw new HandshakeException(
                    AuthFailure.REVOKED, node + " is revoked here: to admit it again, pin its key");
        }
        if (local.revoked().isKeyRevoked(peer.publicKey())) {
            throw new HandshakeException(
                    AuthFailure.REVOKED,
                    node + " presented key " + peer.publicKey().fingerprint() + ", which is revoked here");
        }
    }

    /**
     * By how much the peer's wall clock is ahead of this node's; both in milliseconds since 1970, and the peer's may be
     * any number.
     */
    static long clockAhead(long theirs, long ours) {
        return Math.max(0, Math.min(theirs, MAX_CLOCK_MILLIS)) - ours;
    }

    /** The peer's wall clock is within the window around this node's. */
    void clock(NodeId node, long aheadMillis) {
        Duration window = local.config().timestampWindow();
        if (Math.abs(aheadMillis) > window.toMillis()) {
            throw new HandshakeException(
                    AuthFailure.TIMESTAMP_SKEW,
                    "the clock of " + node + " is " + difference(aheadMillis) + ", and auth.timestamp-window is "
                            + DurationText.of(window) + ": run NTP on both");
        }
    }

    private static String difference(long aheadMillis) {
        return HumanDuration.of(aheadMillis) + (aheadMillis > 0 ? " ahead of" : " behind") + " this node's";
    }

    /** Says that the peer refused this node, and why; with the difference of the clocks if that is the reason. */
    static String refusal(String reason, @Nullable Long clockAheadMillis) {
        String advice = RefusalAdvice.of(reason);
        return clockAheadMillis != null && reason.equals(AuthFailure.TIMESTAMP_SKEW.word())
                ? advice + ": its clock is " + difference(clockAheadMillis)
                : advice;
    }

    /**
     * The key is trusted for the name.
     *
     * @param offered the succession that the peer offers; ends in that key
     * @param now this node's wall clock in milliseconds since 1970
     * @return what is to be pinned before the peer is let in; null if nothing
     */
    @Nullable
    PinChange trust(AuthMessage.Hello peer, SuccessionChain offered, long now) {
        NodeId node = peer.node();
        Pin pin = local.trust().find(node).orElse(null);
        if (pin == null) {
            if (local.config().trustMode() == TrustMode.STRICT) {
                throw new HandshakeException(
                        AuthFailure.UNTRUSTED_KEY,
                        "no key is pinned for " + node + " and auth.trust-mode is strict; it presented a key with the"
                                + " fingerprint " + peer.publicKey().fingerprint());
            }
            return new PinChange(node, peer.publicKey(), null, List.of(), newest(offered, node, Long.MIN_VALUE, now));
        }
        long followed = pin.followed() == null ? Long.MIN_VALUE : pin.followed().toEpochMilli();
        if (pin.publicKey().equals(peer.publicKey())) {
            Instant newest = newest(offered, node, followed, now);
            return newest == null ? null : new PinChange(node, peer.publicKey(), pin.publicKey(), List.of(), newest);
        }
        List<SuccessionLink> path = successionPath(offered, pin, followed);
        if (path.isEmpty() || !isPlausible(offered, now)) {
            throw mismatch(peer, pin, mismatchAdvice(peer.publicKey(), offered, pin));
        }
        if (path.stream().anyMatch(link -> local.revoked().isKeyRevoked(link.oldKey()))) {
            throw new HandshakeException(
                    AuthFailure.REVOKED,
                    node + " presented key " + peer.publicKey().fingerprint()
                            + ", which follows one that is revoked here");
        }
        if (local.config().keySuccession() == KeySuccession.REJECT
                && !peer.publicKey().equals(pin.nextKey())) {
            throw mismatch(
                    peer,
                    pin,
                    "the new key provably follows the old one, but auth.key-succession is reject:"
                            + " pin the new key to let it in");
        }
        List<String> between =
                path.stream().skip(1).map(link -> link.oldKey().fingerprint()).toList();
        return new PinChange(
                node,
                peer.publicKey(),
                pin.publicKey(),
                between,
                Instant.ofEpochMilli(offered.last().issuedAtMillis()));
    }

    private List<SuccessionLink> successionPath(SuccessionChain offered, Pin pin, long followed) {
        boolean intoFuture = pin.isFollowedIntoFuture(local.config().timestampWindow());
        List<SuccessionLink> path = offered.pathFrom(
                        pin.node(), pin.publicKey(), intoFuture ? Long.MIN_VALUE : followed)
                .orElse(List.of());
        boolean back = path.stream()
                .anyMatch(link -> link.issuedAtMillis() <= followed
                        && pin.predecessors().contains(link.newKey().fingerprint()));
        return back ? List.of() : path;
    }

    /**
     * When the peer changed to its current key, if that is later than known; the new key's signature is enough to
     * believe it.
     */
    private @Nullable Instant newest(SuccessionChain offered, NodeId node, long after, long now) {
        boolean newer = !offered.isEmpty()
                && offered.last().issuedAtMillis() > after
                && isPlausible(offered, now)
                && offered.last().isSignedByNewKey(node);
        return newer ? Instant.ofEpochMilli(offered.last().issuedAtMillis()) : null;
    }

    /** False if the last link is dated in the future: once it is pinned, no later link would be followed. */
    private boolean isPlausible(SuccessionChain offered, long now) {
        return offered.last().issuedAtMillis()
                <= now + local.config().timestampWindow().toMillis();
    }

    private static HandshakeException mismatch(AuthMessage.Hello peer, Pin pin, String advice) {
        return new HandshakeException(
                AuthFailure.KEY_MISMATCH,
                peer.node() + " presented key " + peer.publicKey().fingerprint() + " but "
                        + pin.publicKey().fingerprint() + " is pinned for it since " + pin.addedAt() + ": " + advice);
    }

    /** Never offers the presented key for pinning: at this point, anybody may have sent it. */
    private static String mismatchAdvice(PublicKey presented, SuccessionChain offered, Pin pin) {
        if (PublicKeyFormats.isPrivateHalf(pin.publicKey(), presented)) {
            return "the pinned file holds the private key of that node: delete it here, rotate the identity there, and"
                    + " pin the new node.pub";
        }
        if (pin.predecessors().contains(presented.fingerprint())) {
            return "that is an earlier key of that node: it was restored there, or its successor was pinned too early,"
                    + " or somebody else has it";
        }
        if (offered.hasSuccessorOf(pin.publicKey())) {
            return "the succession it offers from there is not signed by both keys, or is older than the pin, or is"
                    + " dated in the future";
        }
        if (offered.links().stream()
                .anyMatch(link -> pin.predecessors().contains(link.oldKey().fingerprint()))) {
            return "the succession it offers branches off from an old key that the pinned one has already replaced:"
                    + " somebody else may have that old key";
        }
        return "if that node rotated its key or lost its data directory, pin the new key"
                + (offered.isEmpty() ? "; if two nodes have this name, change barrel.p2p.node-name of one" : "");
    }

    /** The peer's session agrees with this node's where two nodes of one cluster must. */
    void session(Session ours, Session theirs) {
        if (theirs.protocolMin() > ours.protocolMax() || ours.protocolMin() > theirs.protocolMax()) {
            throw new HandshakeException(
                    AuthFailure.UNSUPPORTED_VERSION,
                    "the peer speaks session protocols " + range(theirs) + ", this node " + range(ours));
        }
        if (theirs.protocolMax() == 1 && !theirs.capabilities().contains(Session.MESH)) {
            // These releases offer the same version as release 9, and can delete entries that this node lacks.
            throw new HandshakeException(
                    AuthFailure.UNSUPPORTED_VERSION,
                    "the peer runs release 3 or earlier: upgrade it one release at a time");
        }
        if (!theirs.clusterName().equals(ours.clusterName())) {
            throw new HandshakeException(
                    AuthFailure.CLUSTER_MISMATCH,
                    "the peer has cluster-name='" + theirs.clusterName() + "', this node '" + ours.clusterName() + "'");
        }
        if (theirs.ringSize() != ours.ringSize()) {
            throw new HandshakeException(
                    AuthFailure.RING_SIZE_MISMATCH,
                    "the peer has ring-size=" + theirs.ringSize() + ", this node " + ours.ringSize()
                            + ": nodes of one cluster need the same, otherwise they would place shards differently");
        }
    }

    /** The peer uses another version of the handshake. */
    HandshakeException foreignVersion(int version) {
        return new HandshakeException(
                AuthFailure.UNSUPPORTED_VERSION,
                "the peer speaks handshake version " + version + ", this node " + AuthMessage.VERSION);
    }

    /** The peer asks for a signature that this node has waived. */
    HandshakeException wantsSignature(NodeId node) {
        String reason = local.config().enabled() ? "lists it in auth.cookie-only-nodes" : "has auth.enabled=false";
        return new HandshakeException(
                AuthFailure.AUTH_MODE_MISMATCH,
                node + " requires an Ed25519 signature, and this node " + reason + ": both ends must agree");
    }

    /** The peer waives the signature that this node wants. */
    HandshakeException skippedSignature(NodeId node, boolean client) {
        return new HandshakeException(
                client ? AuthFailure.UNEXPECTED_AUTH_OK : AuthFailure.AUTH_MODE_MISMATCH,
                node + " skipped Ed25519, and this node neither lists it in auth.cookie-only-nodes nor has"
                        + " auth.enabled=false: both ends must agree");
    }

    /** The handshake has timed out; a peer that the policies have not decided on is refused. */
    HandshakeException timedOut(HandshakeState awaited) {
        return awaited == HandshakeState.ADMISSION
                ? new HandshakeException(
                        AuthFailure.REJECTED, "the admission policies did not answer within auth.handshake-timeout")
                : new HandshakeException(
                        AuthFailure.HANDSHAKE_TIMEOUT, "auth.handshake-timeout expired before it was complete");
    }

    private static String range(Session session) {
        return session.protocolMin() + " to " + session.protocolMax();
    }
}
