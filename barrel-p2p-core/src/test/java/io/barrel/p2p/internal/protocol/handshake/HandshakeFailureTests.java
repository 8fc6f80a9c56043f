package io.barrel.p2p.internal.protocol.handshake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two honest ends that do not fit, and everything that ends a handshake without malice. */
class HandshakeFailureTests {

    private final HandshakeTestNode alice = new HandshakeTestNode("alice@a");
    private final HandshakeTestNode bob = new HandshakeTestNode("bob@b");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherKeyThanThePinnedIsRefusedInBothModes(boolean strict) {
        HandshakeTestNode server = strict ? bob.strict() : bob;
        server.trust.pin(alice.id, new HandshakeTestNode("x@x").identity.publicKey(), Pin.Source.OPERATOR);

        HandshakePair pair = HandshakePair.of(alice, server).run();

        assertRefused(pair.server, pair.client, AuthFailure.KEY_MISMATCH);
        assertThat(pair.server.failed().detail())
                .contains(alice.identity.publicKey().fingerprint())
                .contains(new HandshakeTestNode("x@x").identity.publicKey().fingerprint());
        assertThat(pair.server.failed().node()).isEqualTo(alice.id);
        assertThat(pair.server.messageNames()).doesNotContain("Response", "Ok");
    }

    @Test
    void unknownKeyIsRefusedUnderStrict() {
        HandshakePair pair = HandshakePair.of(alice, bob.strict()).run();

        assertRefused(pair.server, pair.client, AuthFailure.UNTRUSTED_KEY);
        assertThat(pair.server.failed().detail())
                .contains(alice.identity.publicKey().fingerprint());
    }

    @Test
    void anotherNodeThanTheDialledIsRefused() {
        HandshakePair pair = HandshakePair.of(alice, bob, NodeId.of("carol@c")).run();

        assertRefused(pair.client, pair.server, AuthFailure.NAME_MISMATCH);
        assertThat(pair.client.failed().detail()).contains("carol@c").contains("bob@b");
    }

    @Test
    void nodeThatDialsItselfFailsWithSelf() {
        HandshakePair pair = HandshakePair.of(alice, alice, null).run();

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.SELF);
        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.SELF);
        assertThat(pair.server.failReason()).isEqualTo("self");
    }

    @Test
    void ownNameWithAnotherKeyAndOwnKeyWithAnotherNameAreSelf() {
        HandshakeTestNode sameName = new HandshakeTestNode("alice@a");
        sameName.identity = bob.identity;
        sameName.certificate = bob.certificate;
        HandshakeTestNode twin = new HandshakeTestNode("twin@t");
        twin.identity = alice.identity;

        assertThat(HandshakePair.of(alice, sameName).run().client.failed().reason())
                .isEqualTo(AuthFailure.SELF);
        assertThat(HandshakePair.of(alice, twin).run().client.failed().reason()).isEqualTo(AuthFailure.SELF);
    }

    @ParameterizedTest
    @ValueSource(longs = {30_001, -30_001, Long.MAX_VALUE / 4, Long.MIN_VALUE / 4})
    void clockOutsideTheWindowIsRefused(long offset) {
        bob.clock += offset;

        HandshakePair pair = HandshakePair.of(alice, bob).start();
        pair.client.receive(pair.server.take(Integer.MAX_VALUE));

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.TIMESTAMP_SKEW);
        assertThat(pair.client.failReason()).isEqualTo("timestamp_skew");
        assertThat(pair.client.failed().detail())
                .startsWith("the clock of bob@b is ")
                .contains(offset > 0 ? " ahead of this node's" : " behind this node's")
                .contains("auth.timestamp-window is 30s");
        assertThat(pair.client.handshake.clockAheadMillis())
                .isNotNull()
                .satisfies(ahead -> assertThat(ahead > 0).isEqualTo(offset > 0));
    }

    @Test
    void clocksAreComparedBeforeKeys() {
        HandshakeTestNode imposter = new HandshakeTestNode("bob@b");
        alice.trust.pin(bob.id, bob.identity.publicKey(), Pin.Source.OPERATOR);
        imposter.clock += 3_600_000;

        HandshakePair pair = HandshakePair.of(alice, imposter).run();

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.TIMESTAMP_SKEW);
    }

    @Test
    void refusalByAPeerWithANarrowerWindowReportsTheSkew() {
        bob.clock += 10_000;
        bob.config = AuthConfig.builder()
                .cookie(bob.config.cookie())
                .timestampWindow(Duration.ofSeconds(5))
                .build();

        HandshakePair pair = HandshakePair.of(alice, bob).run();

        assertThat(pair.client.failed().detail())
                .isEqualTo(RefusalAdvice.of("timestamp_skew") + ": its clock is 10 seconds ahead of this node's");
    }

    @ParameterizedTest
    @ValueSource(longs = {30_000, -30_000})
    void clockAtTheEdgeOfTheWindowIsAccepted(long offset) {
        bob.clock += offset;

        HandshakePair pair = HandshakePair.of(alice, bob).run();

        assertThat(pair.ends()).allMatch(HandshakeEnd::isEstablished);
    }

    @Test
    void missingCertificatesFailAtStart() {
        HandshakeEnd withoutPeers = HandshakeEnd.client(alice, bob.id, null).start();
        HandshakeEnd withoutOurs = new HandshakeEnd(
                        alice, new HandshakeParameters(HandshakeParameters.Role.SERVER, null, 0, null, bob.certificate))
                .start();

        for (HandshakeEnd end : List.of(withoutPeers, withoutOurs)) {
            assertThat(end.failed().reason()).isEqualTo(AuthFailure.CHANNEL_BINDING_FAILED);
            assertThat(end.failReason()).isEqualTo("channel_binding_failed");
        }
        assertThat(withoutPeers.failed().detail()).contains("the peer");
        assertThat(withoutOurs.failed().detail()).contains("this node");
    }

    @Test
    void oneCertificateForBothEndsIsRefusedWithAdvice() {
        bob.certificate = alice.certificate.clone();

        HandshakePair pair = HandshakePair.of(alice, bob).run();

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.CHANNEL_BINDING_FAILED);
        assertThat(pair.client.failed().detail()).contains("each node needs its own SSL bundle");
    }

    @Test
    void differentCookiesAreRefusedAndTheServerProvesNothing() {
        HandshakePair pair = HandshakePair.of(alice, bob.cookie("other")).run();

        assertRefused(pair.server, pair.client, AuthFailure.COOKIE_MISMATCH);
        assertThat(pair.server.messageNames()).doesNotContain("Proof", "SessionOffer");
        assertThat(pair.server.failed().detail()).doesNotContain("other").doesNotContain("secret");
    }

    @Test
    void clusterRingAndProtocolMustFitAndBothValuesAreNamed() {
        assertSessionRefused(bob.session("prod", 64, 1, 1), AuthFailure.CLUSTER_MISMATCH, "'test'", "'prod'");
        assertSessionRefused(bob.session("test", 32, 1, 1), AuthFailure.RING_SIZE_MISMATCH, "64", "32");
        assertSessionRefused(bob.session("test", 64, 2, 3), AuthFailure.UNSUPPORTED_VERSION, "1 to 1", "2 to 3");
    }

    static Stream<List<String>> capabilitiesOfReleases1To3() {
        return Stream.of(List.of(), List.of("messages-2", "coordination"));
    }

    @ParameterizedTest
    @MethodSource("capabilitiesOfReleases1To3")
    void releaseThatCanDeleteEntriesIsRefusedDespiteItsProtocolVersion(List<String> capabilities) {
        alice.session =
                new Session(1, 1, capabilities, alice.session.address(), 7, 0, 64, "test", Map.of(), null, false, null);

        assertSessionRefused(bob, AuthFailure.UNSUPPORTED_VERSION, "release 3 or earlier");
    }

    @Test
    void protocolRangesThatOverlapFit() {
        alice.session("test", 64, 1, 3);
        bob.session("test", 64, 3, 9);

        assertThat(HandshakePair.of(alice, bob).run().ends()).allMatch(HandshakeEnd::isEstablished);
    }

    @Test
    void clientThatListsAloneFailsOnBothSides() {
        HandshakePair pair = HandshakePair.of(alice.cookieOnly("*@b"), bob).run();

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.AUTH_MODE_MISMATCH);
        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.AUTH_MODE_MISMATCH);
    }

    @Test
    void serverThatListsAloneIsAnsweredUnexpectedAuthOk() {
        HandshakePair pair = HandshakePair.of(alice, bob.cookieOnly("*@*")).run();

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.UNEXPECTED_AUTH_OK);
        assertThat(pair.client.failed().byPeer()).isFalse();
        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.AUTH_MODE_MISMATCH);
        assertThat(pair.client.failReason()).isEqualTo("unexpected_auth_ok");
    }

    @Test
    void clientThatListsOthersAnswersUnexpectedAuthOkToo() {
        HandshakePair pair = HandshakePair.of(alice.cookieOnly("*@x"), bob.cookieOnly("*@*"), null)
                .run();

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.UNEXPECTED_AUTH_OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50, 10_000})
    void authenticationOnAtOneEndOnlyIsAModeMismatchWhicheverEnd(int piece) {
        for (HandshakePair pair : List.of(
                HandshakePair.of(alice, new HandshakeTestNode("off@o").authOff()),
                HandshakePair.of(new HandshakeTestNode("off@o").authOff(), bob))) {
            pair.start();
            pair.drain(piece);
            assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.AUTH_MODE_MISMATCH);
            assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.AUTH_MODE_MISMATCH);
        }
    }

    @Test
    void refusalsOfTheNodeReachThePeerWithTheirReason() {
        HandshakePair admission = HandshakePair.of(alice, bob);
        admission.server.admissionRefusal = AuthFailure.STALE_INCARNATION;
        HandshakePair pin = HandshakePair.of(alice, bob);
        pin.server.pinRefusal = AuthFailure.INTERNAL_ERROR;
        HandshakePair clientSide = HandshakePair.of(new HandshakeTestNode("carol@c"), new HandshakeTestNode("dave@d"));
        clientSide.client.admissionRefusal = AuthFailure.REJECTED;

        assertRefused(admission.run().server, admission.client, AuthFailure.STALE_INCARNATION);
        assertRefused(pin.run().server, pin.client, AuthFailure.INTERNAL_ERROR);
        assertRefused(clientSide.run().client, clientSide.server, AuthFailure.REJECTED);
        assertThat(alice.trust.pins()).isEmpty();
        assertThat(clientSide.client.node.trust.pins()).isEmpty();
    }

    @Test
    void pinOfAnotherKeyThatAppearsMeanwhileIsAKeyMismatch() {
        HandshakePair pair = HandshakePair.of(alice, bob);
        pair.server.respondsImmediately = false;
        pair.run();
        bob.trust.pin(alice.id, new HandshakeTestNode("x@x").identity.publicKey(), Pin.Source.TOFU);

        pair.server.respondToAdmission();

        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.KEY_MISMATCH);
        assertThat(pair.server.outputs(HandshakeOutput.StorePin.class)).isEmpty();
    }

    @Test
    void pinThatWasReplacedWhileItWasWrittenIsAKeyMismatch() {
        HandshakePair pair = HandshakePair.of(alice, bob);
        pair.server.respondsImmediately = false;
        pair.run();
        pair.server.respondToAdmission();
        bob.trust.pin(alice.id, new HandshakeTestNode("x@x").identity.publicKey(), Pin.Source.OPERATOR);

        pair.server.handle(new HandshakeInput.PinStored(null));

        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.KEY_MISMATCH);
        assertThat(pair.server.messageNames()).doesNotContain("SessionOffer");
    }

    @ParameterizedTest
    @EnumSource(
            value = AuthFailure.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"DATABASE_MISMATCH", "STALE_INCARNATION"})
    void everyReasonFromThePeerIsAttributedToThePeer(AuthFailure reason) {
        HandshakeEnd end = HandshakeEnd.client(alice, bob.id, bob.certificate).start();
        end.receive(new AuthMessage.Fail(reason.word()));

        assertThat(end.failed().reason()).isEqualTo(reason);
        assertThat(end.failed().byPeer()).isTrue();
        assertThat(end.messageNames()).doesNotContain("Fail");
    }

    @ParameterizedTest
    @EnumSource(names = {"DATABASE_MISMATCH", "STALE_INCARNATION"})
    void unauthenticatedPeerCannotKeepThisNodeFromItsCluster(AuthFailure reason) {
        HandshakeEnd end = HandshakeEnd.client(alice, bob.id, bob.certificate).start();

        end.receive(new AuthMessage.Fail(reason.word()));

        assertThat(end.failed().reason()).isEqualTo(AuthFailure.MALFORMED_MESSAGE);
    }

    @Test
    void unknownReasonIsAnInternalErrorAndItsDetailIsPrintable() {
        HandshakeEnd end = HandshakeEnd.client(alice, bob.id, bob.certificate).start();
        end.receive(new AuthMessage.Fail("\u001b[31mno\n"));

        assertThat(end.failed().reason()).isEqualTo(AuthFailure.INTERNAL_ERROR);
        assertThat(end.failed().detail()).contains("\\u001B[31mno\\n");
    }

    @Test
    void anotherVersionIsUnsupported() {
        HandshakeEnd end = HandshakeEnd.server(bob, alice.certificate).start();
        end.receive(new AuthMessage.ForeignHello(1));

        assertThat(end.failed().reason()).isEqualTo(AuthFailure.UNSUPPORTED_VERSION);
        assertThat(end.failed().detail()).contains("version 1").contains("2");
    }

    @Test
    void ownSessionThatCannotBeSentIsAnInternalError() {
        bob.session("test", 64, 1, 1);
        alice.session("test", 0, 1, 1);

        HandshakePair pair = HandshakePair.of(alice, bob).run();

        assertRefused(pair.client, pair.server, AuthFailure.INTERNAL_ERROR);
    }

    @Test
    void lostSessionOfTheServerEndsInATimeout() {
        HandshakePair pair = HandshakePair.of(alice, bob).start();
        while (!pair.server.messageNames().contains("SessionOffer")) {
            pair.client.receive(pair.server.take(Integer.MAX_VALUE));
            pair.server.receive(pair.client.take(Integer.MAX_VALUE));
        }
        pair.client.handle(new HandshakeInput.TimedOut());
        pair.server.handle(new HandshakeInput.TimedOut());

        assertThat(pair.client.failed().reason()).isEqualTo(AuthFailure.HANDSHAKE_TIMEOUT);
        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.HANDSHAKE_TIMEOUT);
        assertThat(pair.server.failed().detail()).isEqualTo("auth.handshake-timeout expired before it was complete");
        assertThat(alice.trust.pins()).isEmpty();
    }

    @Test
    void handshakeIsStartedExactlyOnceAndResponsesMustBeRequested() {
        HandshakeEnd end = HandshakeEnd.client(alice, bob.id, bob.certificate);

        assertThatIllegalStateException().isThrownBy(() -> end.handle(new HandshakeInput.TimedOut()));
        end.start();
        assertThatIllegalStateException().isThrownBy(end::start);
        assertThatIllegalStateException().isThrownBy(() -> end.handle(new HandshakeInput.Admission(null)));
        assertThatIllegalStateException().isThrownBy(() -> end.handle(new HandshakeInput.PinStored(null)));
    }

    private void assertSessionRefused(HandshakeTestNode server, AuthFailure reason, String... values) {
        HandshakePair pair = HandshakePair.of(alice, server).run();

        assertRefused(pair.server, pair.client, reason);
        assertThat(Arrays.asList(values))
                .allMatch(value -> pair.server.failed().detail().contains(value));
        assertThat(server.trust.pins()).isEmpty();
    }

    private static void assertRefused(HandshakeEnd refusing, HandshakeEnd refused, AuthFailure reason) {
        assertThat(refusing.failed().reason()).isEqualTo(reason);
        assertThat(refusing.failed().byPeer()).isFalse();
        assertThat(refusing.failReason()).isEqualTo(reason.word());
        assertThat(refused.failed().reason()).isEqualTo(reason);
        assertThat(refused.failed().byPeer()).isTrue();
    }
}
