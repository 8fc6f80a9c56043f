package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PricesTests {

    private final EventFeed feed = new EventFeed();
    private final Features features = new Features(feed);
    private final BarrelP2p node = mock();
    private final Prices prices = new Prices(node, features);

    @Test
    void pricesAreLowerWhileThereIsASale() {
        given(node.node()).willReturn(Optional.empty());

        assertThat(cents()).isBetween(900, 1_099);
        features.setSale(true);
        assertThat(cents()).isBetween(720, 879);
        features.setSale(false);
        assertThat(cents()).isBetween(900, 1_099);
        assertThat(feed.touches()).as("notifications of the pages").isEqualTo(2);
    }

    private int cents() {
        return prices.price().toCompletableFuture().join().cents();
    }
}
