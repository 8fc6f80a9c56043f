package io.barrel.p2p.internal.protocol.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.handshake.HandshakeParameters.Role;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.AuthFailure;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two nodes while the cookie changes: {@code alice} has the new one and accepts the former. */
class CookieChangeTests {

    private static final Cookie FORMER = Cookie.of("former");

    private final HandshakeTestNode alice =
            new HandshakeTestNode("alice@a").cookie("present").previousCookies("former");
    private final HandshakeTestNode bob = new HandshakeTestNode("bob@b");

    @Test
    void changedNodeAndOneWithThePreviousCookieMeetFromEitherSide() {
        bob.cookie("former");

        assertThat(HandshakePair.of(alice, bob).run().ends()).allMatch(HandshakeEnd::isEstablished);
        assertThat(HandshakePair.of(bob, alice).run().ends()).allMatch(HandshakeEnd::isEstablished);
    }

    @Test
    void nodeThatHasOnlyTheCurrentCookieIsAdmitted() {
        bob.cookie("present");

        assertThat(HandshakePair.of(bob, alice).run().ends()).allMatch(HandshakeEnd::isEstablished);
    }

    @Test
    void peerThatRefusesThePreviousCookieGetsTheCurrentOneInTheNextHandshake() {
        bob.cookie("present");

        HandshakePair first = HandshakePair.of(alice, bob).run();

        assertThat(first.client.outputs(HandshakeOutput.CookieRefused.class))
                .containsExactly(new HandshakeOutput.CookieRefused(List.of(FORMER)));
        assertThat(first.client.outputs(HandshakeOutput.Failed.class)).isEmpty();
        assertThat(first.server.failed().reason()).isEqualTo(AuthFailure.COOKIE_MISMATCH);
        assertThat(again(List.of(FORMER)).run().ends()).allMatch(HandshakeEnd::isEstablished);
    }

    @Test
    void handshakeFailsWhenThePeerHasRefusedEveryCookie() {
        bob.cookie("of another cluster");

        HandshakePair last = again(List.of(FORMER)).run();

        assertThat(last.client.failed().reason()).isEqualTo(AuthFailure.COOKIE_MISMATCH);
        assertThat(last.client.failed().byPeer()).isTrue();
    }

    @Test
    void nodeWithNoneOfTheCookiesIsRefusedAndTheServerProvesNothing() {
        HandshakePair pair = HandshakePair.of(bob.cookie("a guess"), alice).run();

        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.COOKIE_MISMATCH);
        assertThat(pair.server.messageNames()).doesNotContain("Proof", "SessionOffer");
    }

    /** A peer that was to be proved nothing yet cannot have the cookies shown one after the other. */
    @Test
    void refusalBeforeTheProofIsAFailure() {
        HandshakeEnd client =
                HandshakeEnd.client(alice, bob.id, bob.certificate).start();

        client.receive(
                new AuthMessage.Hello(bob.id, bob.identity.publicKey()), new AuthMessage.Fail("cookie_mismatch"));

        assertThat(client.failed().reason()).isEqualTo(AuthFailure.COOKIE_MISMATCH);
    }

    private HandshakePair again(List<Cookie> refused) {
        HandshakeParameters parameters =
                new HandshakeParameters(Role.CLIENT, bob.id, 0, alice.certificate, bob.certificate, null, refused);
        return new HandshakePair(new HandshakeEnd(alice, parameters), HandshakeEnd.server(bob, alice.certificate));
    }
}
