package io.barrel.p2p.internal.io.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkTieBreakerTests {

    private static final NodeId SMALL = NodeId.of("a@test");
    private static final NodeId LARGE = NodeId.of("z@test");

    @ParameterizedTest
    @CsvSource({
        "a@test, z@test, false, true",
        "z@test, a@test, false, false",
        "a@test, a@test, false, true",
        "z@test, z@test, false, true",
        "z@test, a@test, true,  true"
    })
    void bothEndsKeepTheSameLink(String diallerOfNext, String diallerOfCurrent, boolean named, boolean replaces) {
        for (NodeId self : List.of(SMALL, LARGE)) {
            NodeId peer = self.equals(SMALL) ? LARGE : SMALL;
            long lost = named ? 1 : 0;
            boolean dialled = self.equals(NodeId.of(diallerOfNext));
            DialRequest dial =
                    dialled ? new DialRequest(new PeerAddress("127.0.0.1", 9_000), peer, lost, false, 1) : null;
            FakeLink current = new FakeLink(1, peer, self.equals(NodeId.of(diallerOfCurrent)), 1, 0);
            FakeLink next = new FakeLink(2, peer, dialled, 1, dialled ? 0 : lost);

            assertThat(new LinkTieBreaker(self).replaces(next, dial, current)).isEqualTo(replaces);
        }
    }
}
