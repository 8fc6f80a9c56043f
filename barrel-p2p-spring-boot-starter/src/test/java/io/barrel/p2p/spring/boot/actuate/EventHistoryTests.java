package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.Tide;
import io.barrel.p2p.wire.NodeId;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which events are kept, and how each is described. */
class EventHistoryTests {

    private static final NodeId NODE = MockNode.ACTIVE;

    private final MockNode mock = new MockNode();
    private final EventHistory history = new EventHistory(mock.node, Clock.fixed(MockNode.START, ZoneOffset.UTC));

    @Test
    void lastEventsAreKeptNewestFirst() {
        LongStream.rangeClosed(1, 250).forEach(incarnation -> mock.publish(new MemberUp(NODE, incarnation)));

        EventsDescriptor kept = history.events(true);

        assertThat(kept.total()).isEqualTo(250);
        assertThat(kept.events())
                .extracting(EventsDescriptor.Event::sequence)
                .containsExactlyElementsOf(
                        LongStream.range(0, 200).mapToObj(i -> 250 - i).toList());
        assertThat(kept.events()).extracting(EventsDescriptor.Event::at).containsOnly(MockNode.START);
    }

    @Test
    void floodOfOneTypeLeavesTheOthers() {
        mock.publish(new PeerDown(NODE, DownReason.GRACEFUL));
        LongStream.rangeClosed(1, 10_000).forEach(incarnation -> mock.publish(new MemberUp(NODE, incarnation)));
        mock.publish(new NodeLeft());

        assertThat(history.events(true).events())
                .hasSize(200)
                .extracting(EventsDescriptor.Event::sequence)
                .startsWith(10_002L, 10_001L, 10_000L)
                .endsWith(9_804L, 1L);
    }

    @Test
    void nothingIsRecordedOnceItIsClosed() {
        history.close();
        mock.publish(new NodeLeft());

        assertThat(mock.listeners).isEmpty();
        assertThat(history.events(true).events()).isEmpty();
    }

    @Test
    void eventOfAnyTypeIsShownWithItsDescription() {
        mock.publish(new PeerDown(NODE, DownReason.GRACEFUL));
        mock.publish(new Tide("high"));

        assertThat(history.events(true).events())
                .containsExactly(
                        new EventsDescriptor.Event(2, MockNode.START, "tide", null, null, "The tide is high"),
                        new EventsDescriptor.Event(
                                1,
                                MockNode.START,
                                "peer_down",
                                "orders@b",
                                "graceful",
                                "orders@b is no longer a neighbour"));
    }
}
