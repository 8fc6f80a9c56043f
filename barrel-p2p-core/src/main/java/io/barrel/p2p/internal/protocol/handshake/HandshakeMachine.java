package io.barrel.p2p.internal.protocol.handshake;

import static java.util.Objects.requireNonNull;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.protocol.handshake.HandshakeParameters.Role;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One {@link Handshake}. Outputs may be answered within the consumer: each is emitted after the state moved on. */
final class HandshakeMachine implements Handshake {

    /*
     * The peer's stream has one legal order, so the state is the message that must come next; this end's own messages
     * are sent as consequences:
     *
     *   HELLO, CHALLENGE   at start             RESPONSE     on CHALLENGE
     *   OK, COOKIE         on RESPONSE          PROOF        client: on COOKIE, server: on the client's PROOF
     *   SESSION            client: on the server's PROOF, server: once the client is admitted and pinned
     *
     * An end "waives" Ed25519 for a peer when auth.enabled=false, or when the name in the peer's HELLO is listed in its
     * auth.cookie-only-nodes. It then sends OK, COOKIE where it would have sent CHALLENGE, and expects the same of the
     * peer. When each end sends its second message:
     *
     *   - CHALLENGE goes out with HELLO if it is already certain that this end will not waive: authentication is on,
     *     and it lists nobody, or it dialled a name it does not list. Otherwise it waits for the peer's HELLO;
     *   - a waiving end sends OK, COOKIE when the peer's HELLO arrives, with one exception: a server with
     *     auth.enabled=false waits for the client's OK, so that a client with authentication on is notified
     *     auth_mode_mismatch instead of finding an unexpected OK.
     *
     * HELLO waits for nothing, a client's second message for HELLO at most, a server's for the client's HELLO or OK at
     * most, so there is no deadlock. If one end waives alone, it finds CHALLENGE (auth_mode_mismatch) and the other
     * finds OK (a client says unexpected_auth_ok, a server auth_mode_mismatch). OK never replaces a signature for an
     * end without a waiver of its own.
     */

    private final LocalAuthContext local;
    private final PeerChecks checks;
    private final HandshakeParameters connection;
    private final boolean client;
    private final Consumer<HandshakeOutput> outputs;
    private final AuthDecoder decoder = new AuthDecoder();
    private final CookieProof cookie;
    private Session ourSession;

    private HandshakeState state = HandshakeState.NEW;
    private boolean waived;
    private boolean okSent;
    private @Nullable SuccessionChain offered;
    private @Nullable ChannelBinding binding;
    private AuthMessage.@Nullable Challenge ourChallenge;
    private AuthMessage.@Nullable Hello peer;
    private @Nullable AuthenticatedPeer authenticated;
    private @Nullable Long clockAheadMillis;

    HandshakeMachine(LocalAuthContext local, HandshakeParameters connection, Consumer<HandshakeOutput> outputs) {
        this.local = local;
        this.checks = new PeerChecks(local);
        this.connection = connection;
        this.client = connection.role() == Role.CLIENT;
        this.outputs = outputs;
        this.cookie = new CookieProof(local, connection);
        this.ourSession = local.session();
    }

    @Override
    public @Nullable Long clockAheadMillis() {
        return clockAheadMillis;
    }

    @Override
    public void start(long wallClockMillis) {
        if (state != HandshakeState.NEW) {
            throw new IllegalStateException("a handshake is started once");
        }
        state = HandshakeState.HELLO;
        byte[] ours = connection.localCertificate();
        byte[] theirs = connection.peerCertificate();
        if (ours == null || theirs == null) {
            String whose = ours == null ? "this node" : "the peer";
            fail(AuthFailure.CHANNEL_BINDING_FAILED, "the TLS certificate of " + whose + " is missing");
            return;
        }
        binding = new ChannelBinding(connection.role(), ours, theirs);
        boolean certain = local.neverWaives(connection.expected());
        send(local.initialMessages(certain ? challenge(wallClockMillis) : null));
    }

    @Override
    public void handle(HandshakeInput input, long wallClockMillis) {
        if (state == HandshakeState.NEW) {
            throw new IllegalStateException("the handshake was not started");
        }
        if (state == HandshakeState.ENDED) {
            return;
        }
        try {
            dispatch(input, wallClockMillis);
        } catch (HandshakeException e) {
            fail(e.reason(), e.detail());
        }
    }

    private void dispatch(HandshakeInput input, long now) {
        if (input instanceof HandshakeInput.Received received) {
            onReceived(received.bytes(), now);
        } else if (input instanceof HandshakeInput.StreamEnded) {
            onStreamEnded();
        } else if (input instanceof HandshakeInput.ControlStreamOpened) {
            onControlStreamOpened();
        } else if (input instanceof HandshakeInput.Admission admission) {
            onAdmission(admission.refusal(), now);
        } else if (input instanceof HandshakeInput.PinStored stored) {
            onPinStored(stored.refusal(), now);
        } else if (input instanceof HandshakeInput.TimedOut) {
            throw checks.timedOut(state);
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void onReceived(ByteBuffer bytes, long now) {
        try {
            for (AuthMessage message = next(bytes); message != null; message = next(bytes)) {
                onMessage(message, now);
            }
        } finally {
            bytes.position(bytes.limit());
        }
    }

    private @Nullable AuthMessage next(ByteBuffer bytes) {
        try {
            return state == HandshakeState.ENDED ? null : decoder.next(bytes);
        } catch (MalformedInputException e) {
            throw new HandshakeException(AuthFailure.MALFORMED_MESSAGE, String.valueOf(e.getMessage()));
        }
    }

    private void onMessage(AuthMessage message, long now) {
        if (message instanceof AuthMessage.Hello hello) {
            onHello(hello, now);
        } else if (message instanceof AuthMessage.ForeignHello hello) {
            expect(HandshakeState.HELLO, "HELLO");
            throw checks.foreignVersion(hello.version());
        } else if (message instanceof AuthMessage.Succession succession) {
            onSuccession(succession.chain());
        } else if (message instanceof AuthMessage.Challenge challenge) {
            onChallenge(challenge, now);
        } else if (message instanceof AuthMessage.Response response) {
            onResponse(response.signature());
        } else if (message instanceof AuthMessage.Ok) {
            onOk();
        } else if (message instanceof AuthMessage.CookieNonce cookie) {
            onCookie(cookie.nonce());
        } else if (message instanceof AuthMessage.Proof proof) {
            onProof(proof.mac());
        } else if (message instanceof AuthMessage.SessionOffer offer) {
            onSession(offer.session());
        } else if (message instanceof AuthMessage.Fail fail) {
            onFail(fail.reason());
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void onFail(String reason) {
        if (state.compareTo(HandshakeState.SESSION) < 0
                && (reason.equals(AuthFailure.DATABASE_MISMATCH.word())
                        || reason.equals(AuthFailure.STALE_INCARNATION.word()))) {
            // These two reasons keep this node out of its cluster, so only a peer that has proved the cookie may give
            // them.
            throw outOfOrder(reason);
        }
        if (client && state == HandshakeState.PROOF && reason.equals(AuthFailure.COOKIE_MISMATCH.word())) {
            List<Cookie> refused = cookie.onRefused(peer().node());
            if (!refused.isEmpty()) {
                state = HandshakeState.ENDED;
                outputs.accept(new HandshakeOutput.CookieRefused(refused));
                return;
            }
        }
        end(AuthFailure.ofWord(reason), true, PeerChecks.refusal(reason, clockAheadMillis));
    }

    private void onHello(AuthMessage.Hello hello, long now) {
        expect(HandshakeState.HELLO, "HELLO");
        peer = hello;
        checks.name(hello, connection.expected());
        checks.revocation(hello);
        if (requireNonNull(binding).sameCertificate()) {
            throw new HandshakeException(
                    AuthFailure.CHANNEL_BINDING_FAILED,
                    hello.node() + " presented the TLS certificate of this node: each node needs its own SSL bundle");
        }
        waived = local.waives(hello.node());
        state = waived ? HandshakeState.OK : HandshakeState.CHALLENGE;
        if (!waived) {
            if (ourChallenge == null) {
                send(challenge(now));
            }
        } else if (client || local.config().enabled()) {
            sendOk();
        }
    }

    private void onSuccession(SuccessionChain chain) {
        if (offered != null || (state != HandshakeState.CHALLENGE && !(state == HandshakeState.OK && waived))) {
            throw outOfOrder("SUCCESSION");
        }
        if (!chain.endsIn(peer().publicKey())) {
            throw new HandshakeException(
                    AuthFailure.MALFORMED_MESSAGE, peer().node() + " offered a succession that ends in another key");
        }
        offered = chain;
    }

    private void onChallenge(AuthMessage.Challenge challenge, long now) {
        if (state == HandshakeState.OK && waived) {
            throw checks.wantsSignature(peer().node());
        }
        expect(HandshakeState.CHALLENGE, "CHALLENGE");
        clockAheadMillis = PeerChecks.clockAhead(challenge.wallClockMillis(), now);
        checks.clock(peer().node(), clockAheadMillis);
        trust(now);
        if (MessageDigest.isEqual(
                challenge.nonce(), requireNonNull(ourChallenge).nonce())) {
            throw new HandshakeException(
                    AuthFailure.MALFORMED_MESSAGE, peer().node() + " sent this node's own challenge back");
        }
        state = HandshakeState.RESPONSE;
        byte[] message = requireNonNull(binding).signedByUs(challenge, local.publicKey());
        send(new AuthMessage.Response(local.identity().sign(message)));
    }

    private void onResponse(byte[] signature) {
        expect(HandshakeState.RESPONSE, "RESPONSE");
        PublicKey key = peer().publicKey();
        byte[] message = requireNonNull(binding).signedByPeer(requireNonNull(ourChallenge), key);
        if (!NodeIdentity.verify(key, message, signature)) {
            throw new HandshakeException(
                    AuthFailure.SIGNATURE_INVALID,
                    peer().node() + " did not sign this node's challenge on this connection with key "
                            + key.fingerprint());
        }
        state = HandshakeState.OK;
        sendOk();
    }

    private void onOk() {
        if (state == HandshakeState.CHALLENGE) {
            throw checks.skippedSignature(peer().node(), client);
        }
        expect(HandshakeState.OK, "OK");
        state = HandshakeState.COOKIE;
        if (!okSent) {
            sendOk();
        }
    }

    private void onCookie(byte[] nonce) {
        expect(HandshakeState.COOKIE, "COOKIE");
        cookie.begin(peer().node(), nonce, requireNonNull(binding));
        state = HandshakeState.PROOF;
        if (client) {
            send(cookie.localProof());
        }
    }

    private void onProof(byte[] mac) {
        expect(HandshakeState.PROOF, "PROOF");
        cookie.check(peer().node(), mac);
        ourSession = ourSession.over(
                connection.replaces(),
                connection.peerAddress(),
                local.registration().apply(peer().node()));
        state = HandshakeState.SESSION;
        if (client) {
            sendSession();
        } else {
            send(cookie.localProof());
        }
    }

    private void onSession(Session session) {
        expect(HandshakeState.SESSION, "SESSION");
        checks.session(ourSession, session);
        Assurance assurance = waived ? Assurance.COOKIE_ONLY : Assurance.IDENTITY;
        authenticated = new AuthenticatedPeer(
                peer().node(), peer().publicKey(), session, ourSession, assurance, cookie.linkId());
        state = HandshakeState.ADMISSION;
        outputs.accept(new HandshakeOutput.Admit(authenticated));
    }

    private void onAdmission(@Nullable AuthFailure refusal, long now) {
        requireWaitingFor(HandshakeState.ADMISSION);
        if (refusal != null) {
            throw new HandshakeException(refusal, peer().node() + " was not admitted");
        }
        // A key that was not proved is never pinned. Trust is decided again, because a pin may have been added or
        // removed meanwhile.
        PinChange change = waived ? null : trust(now);
        if (change == null) {
            onAccepted();
        } else {
            state = HandshakeState.PIN;
            outputs.accept(new HandshakeOutput.StorePin(change));
        }
    }

    private void onPinStored(@Nullable AuthFailure refusal, long now) {
        requireWaitingFor(HandshakeState.PIN);
        if (refusal != null) {
            throw new HandshakeException(refusal, "the key of " + peer().node() + " could not be pinned");
        }
        trust(now);
        onAccepted();
    }

    private @Nullable PinChange trust(long now) {
        return checks.trust(peer(), offered == null ? SuccessionChain.NONE : offered, now);
    }

    private void onAccepted() {
        if (client) {
            establish();
        } else {
            state = HandshakeState.CONTROL_STREAM;
            sendSession();
        }
    }

    private void onControlStreamOpened() {
        if (state != HandshakeState.CONTROL_STREAM) {
            throw new HandshakeException(
                    AuthFailure.MALFORMED_MESSAGE,
                    "the peer opened the control stream while " + state + " was awaited");
        }
        establish();
    }

    private void onStreamEnded() {
        if (state.compareTo(HandshakeState.ADMISSION) < 0 || decoder.insideMessage()) {
            throw new HandshakeException(
                    AuthFailure.MALFORMED_MESSAGE,
                    "the peer's authentication stream ended while " + state + " was awaited");
        }
    }

    private void establish() {
        checks.revocation(peer());
        state = HandshakeState.ENDED;
        AuthenticatedPeer established = requireNonNull(authenticated);
        cookie.onSucceeded(established.node());
        if (established.assurance() == Assurance.IDENTITY) {
            local.trust().seen(established.node());
        }
        outputs.accept(new HandshakeOutput.Established(established));
    }

    private void fail(AuthFailure reason, String detail) {
        state = HandshakeState.ENDED;
        send(new AuthMessage.Fail(reason.word()));
        end(reason, false, detail);
    }

    private void end(AuthFailure reason, boolean byPeer, String detail) {
        state = HandshakeState.ENDED;
        NodeId node = peer == null ? null : peer.node();
        outputs.accept(new HandshakeOutput.Failed(reason, node, byPeer, LogSafeText.of(detail)));
    }

    private AuthMessage.Challenge challenge(long now) {
        AuthMessage.Challenge challenge = new AuthMessage.Challenge(local.nonce(), now);
        ourChallenge = challenge;
        return challenge;
    }

    private void sendOk() {
        okSent = true;
        send(new AuthMessage.Ok(), cookie.nonce());
    }

    private void sendSession() {
        ByteBuffer bytes;
        try {
            bytes = AuthCodec.encode(new AuthMessage.SessionOffer(ourSession));
        } catch (MalformedInputException e) {
            throw new HandshakeException(
                    AuthFailure.INTERNAL_ERROR, "this node's own session cannot be sent: " + e.getMessage());
        }
        outputs.accept(new HandshakeOutput.Send(bytes));
    }

    private void send(AuthMessage... messages) {
        outputs.accept(new HandshakeOutput.Send(AuthCodec.encode(messages)));
    }

    private AuthMessage.Hello peer() {
        return requireNonNull(peer);
    }

    private void expect(HandshakeState expected, String message) {
        if (state != expected) {
            throw outOfOrder(message);
        }
    }

    private void requireWaitingFor(HandshakeState expectedState) {
        if (state != expectedState) {
            throw new IllegalStateException("an answer for " + expectedState + " came while waiting for " + state);
        }
    }

    private HandshakeException outOfOrder(String message) {
        return new HandshakeException(
                AuthFailure.MALFORMED_MESSAGE, "the peer sent " + message + " while " + state + " was awaited");
    }
}
