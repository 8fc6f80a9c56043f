package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.NodeId;

/** One message of the authentication stream (docs/contributing/protocol.md, section 2). */
@SuppressWarnings(
        "ArrayRecordComponent") // fixed-length byte strings that are made for one use and never compared as records
sealed interface AuthMessage {

    /** The version of the handshake that this implementation supports. */
    int VERSION = 2;

    /** Length of nonces and macs in bytes. */
    int NONCE_LENGTH = 32;

    /** 01: the sender's name and key. */
    record Hello(NodeId node, PublicKey publicKey) implements AuthMessage {}

    /** 01 of another version, of which only the number is understood. */
    record ForeignHello(int version) implements AuthMessage {}

    /** 02: what the receiver must sign. */
    record Challenge(byte[] nonce, long wallClockMillis) implements AuthMessage {}

    /** 03: the signature that was asked for. */
    record Response(byte[] signature) implements AuthMessage {}

    /** 04: the sender accepts the receiver's identity. */
    record Ok() implements AuthMessage {}

    /** 05: the sender aborts; a reason code of {@link io.barrel.p2p.wire.AuthFailure}, or one of a later version. */
    record Fail(String reason) implements AuthMessage {}

    /** 06: how the sender's key followed from earlier ones. */
    record Succession(SuccessionChain chain) implements AuthMessage {}

    /** 07: the sender's nonce for the proof of the cookie. */
    record CookieNonce(byte[] nonce) implements AuthMessage {}

    /** 08: the proof that the sender knows the cookie. */
    record Proof(byte[] mac) implements AuthMessage {}

    /** 09: how the sender describes itself. */
    record SessionOffer(Session session) implements AuthMessage {}
}
