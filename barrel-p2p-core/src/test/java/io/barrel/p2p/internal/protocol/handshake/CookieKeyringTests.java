package io.barrel.p2p.internal.protocol.handshake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CookieKeyringTests {

    private static final Cookie FORMER = Cookie.of("former");
    private static final Cookie PRESENT = Cookie.of("present");
    private static final NodeId PEER = NodeId.of("peer@test");
    private static final NodeId OTHER = NodeId.of("other@test");

    private final CookieKeyring cookies = new CookieKeyring(config(List.of(FORMER)));

    private static AuthConfig config(List<Cookie> previous) {
        return AuthConfig.builder().cookie(PRESENT).previousCookies(previous).build();
    }

    @Test
    void eachCookieIsTriedOnce() {
        assertThat(cookies.cookieFor(PEER, List.of())).isEqualTo(FORMER);
        assertThat(cookies.cookieFor(PEER, List.of(FORMER))).isEqualTo(PRESENT);
        assertThat(cookies.cookieFor(PEER, List.of(FORMER, PRESENT))).isNull();
    }

    @Test
    void cookieOfAPeerIsRemembered() {
        cookies.onAuthenticated(PEER, PRESENT, List.of());
        cookies.onAuthenticated(OTHER, FORMER, List.of());

        assertThat(cookies.cookieFor(PEER, List.of())).isEqualTo(PRESENT);
        assertThat(cookies.cookieFor(OTHER, List.of())).isEqualTo(FORMER);
    }

    @Test
    void peerThatWasNotMetIsShownThePreviousCookieUntilOneRefusesIt() {
        cookies.onAuthenticated(OTHER, PRESENT, List.of());
        assertThat(cookies.cookieFor(PEER, List.of())).isEqualTo(FORMER);

        cookies.onAuthenticated(OTHER, PRESENT, List.of(FORMER));
        assertThat(cookies.cookieFor(PEER, List.of())).isEqualTo(PRESENT);
    }

    @Test
    void peerThatEndedIsAssumedToRestartWithTheCurrentCookie() {
        cookies.onAuthenticated(PEER, FORMER, List.of());
        cookies.onPeerStopped(PEER);

        assertThat(cookies.cookieFor(PEER, List.of())).isEqualTo(PRESENT);
        assertThat(cookies.cookieFor(PEER, List.of(PRESENT))).isEqualTo(FORMER);
        assertThat(cookies.cookieFor(OTHER, List.of())).isEqualTo(FORMER);
    }

    @Test
    void leastRecentlySeenPeerIsForgotten() {
        cookies.onAuthenticated(PEER, PRESENT, List.of());
        for (int i = 0; i < CookieKeyring.MAX_PEERS; i++) {
            cookies.onAuthenticated(NodeId.of("n" + i + "@test"), FORMER, List.of());
        }

        assertThat(cookies.cookieFor(PEER, List.of())).isEqualTo(FORMER);
        assertThat(cookies.cookieFor(NodeId.of("n0@test"), List.of())).isEqualTo(FORMER);
    }

    @Test
    void cookieThatIsItsOwnPredecessorCountsOnce() {
        CookieKeyring same = new CookieKeyring(config(List.of(PRESENT, FORMER, FORMER)));

        assertThat(same.accepted()).containsExactly(PRESENT, FORMER);
    }

    @Test
    void previousCookiesAreFewAndNeverShown() {
        assertThatThrownBy(() -> config(Collections.nCopies(AuthConfig.MAX_PREVIOUS_COOKIES + 1, FORMER)))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("previous-cookies")
                .hasMessageContaining("at most 3")
                .hasMessageNotContaining("former");
        assertThat(config(List.of(FORMER)).toString()).doesNotContain("former");
    }

    @Test
    void placeholderAmongThePreviousCookiesIsNoDefenceEither() {
        AuthConfig.Builder builder = AuthConfig.builder().cookie(PRESENT).previousCookies(List.of(Cookie.PLACEHOLDER));

        assertThatThrownBy(builder.enabled(false)::build)
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("auth.enabled")
                .hasMessageContaining("previous-cookies has the default placeholder");
        assertThatThrownBy(builder.enabled(true).cookieOnlyNodes(List.of("*@old"))::build)
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("auth.cookie-only-nodes")
                .hasMessageContaining("previous-cookies has the default placeholder");
    }
}
