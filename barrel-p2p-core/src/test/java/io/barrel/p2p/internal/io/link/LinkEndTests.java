package io.barrel.p2p.internal.io.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkEndTests {

    @ParameterizedTest
    @CsvSource({
        "PEER, AUTHENTICATION, false",
        "PEER, COOKIE_REFUSED, true",
        "PEER, SHUTDOWN,       true",
        "PEER, RACE_LOST,      true",
        "US,   AUTHENTICATION, true",
        "LOST, NONE,           true"
    })
    void onlyAPeerThatGivesUpHasNoOtherCookie(LinkEnd.By by, CloseReason reason, boolean mayComeAgain) {
        assertThat(new LinkEnd(by, reason).mayRetryWithAnotherCookie()).isEqualTo(mayComeAgain);
    }
}
