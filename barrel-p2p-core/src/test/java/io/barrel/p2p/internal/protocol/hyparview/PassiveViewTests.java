package io.barrel.p2p.internal.protocol.hyparview;

import static io.barrel.p2p.internal.protocol.hyparview.HyParViewFixture.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.membership.HyParViewConfig;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PassiveViewTests {

    private final PassiveView view = new PassiveView(HyParViewConfig.DEFAULT, new SplittableRandom(1));

    @Test
    void fault8FreshEntriesStayAndAgeCountsOnlyWhileTheViewIsFull() {
        for (int i = 0; i < 29; i++) {
            view.onMentioned(peer("old" + i), 0, Set.of());
        }
        view.onMentioned(peer("fresh"), 299_000, Set.of());
        assertThat(view.size()).isEqualTo(30);
        for (int i = 0; i < 29; i++) {
            view.onMentioned(peer("new" + i), 300_000, Set.of());
            assertThat(view.contains(peer("fresh").node())).isTrue();
            assertThat(view.size()).isEqualTo(30);
        }
        assertThat(view.contains(peer("old0").node())).isFalse();
    }

    @Test
    void sentPeersAreEvictedFirst() {
        for (int i = 0; i < 30; i++) {
            view.onMentioned(peer("p" + i), i, Set.of());
        }
        view.onMentioned(peer("x"), 40, Set.of(peer("p17").node()));
        assertThat(view.contains(peer("p17").node())).isFalse();
        assertThat(view.contains(peer("x").node())).isTrue();
    }

    @Test
    void gossipNeitherReaddressesAWorkingPeerNorEndsABackoff() {
        view.add(peer("a"), 0);
        view.recordFailure(peer("a"), 0, false);
        view.onMentioned(peer("a"), 10, Set.of());
        assertThat(view.candidate(999, node -> false, true)).isNull();
        assertThat(view.candidate(1_000, node -> false, true)).isEqualTo(peer("a"));
    }
}
