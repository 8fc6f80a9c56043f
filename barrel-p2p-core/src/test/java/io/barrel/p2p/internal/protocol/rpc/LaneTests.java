package io.barrel.p2p.internal.protocol.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.rpc.ExchangeNet.Node;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages to one address hold up those to others no longer than for one frame. */
class LaneTests {

    private static final String LARGE = "x".repeat(2 * SendWindow.MAX_BATCH_BYTES);

    private final ExchangeNet net = new ExchangeNet(1);
    private final Node a = net.add("a");
    private final Node b = net.add("b");

    @BeforeEach
    void link() {
        net.link(a, b);
    }

    /** The lanes of the frames that a node has sent to an address, in order. */
    private static List<Integer> lanes(Node node, String address) {
        return node.outputs(RecordingEffects.Send.class).stream()
                .filter(sent -> sent.message(MessageFrame.class).address().equals(address))
                .map(RecordingEffects.Send::lane)
                .toList();
    }

    private static Set<Integer> lanes(Node node, List<String> addresses) {
        return addresses.stream()
                .flatMap(address -> lanes(node, address).stream())
                .collect(Collectors.toSet());
    }

    @Test
    void largeMessagesHaveLanesOfTheirOwn() {
        List<String> large = IntStream.range(0, 20).mapToObj(i -> "large" + i).toList();
        List<String> small = IntStream.range(0, 20).mapToObj(i -> "small" + i).toList();
        b.handlers.addAll(large);
        b.handlers.addAll(small);

        large.forEach(address -> a.request(b, address, LARGE));
        small.forEach(address -> a.request(b, address, "x"));
        net.run(100);

        assertThat(lanes(a, large)).hasSize(ExchangeNet.LANES / 2).doesNotContainAnyElementsOf(lanes(a, small));
        assertThat(a.ended.values()).hasSize(40).allMatch(outcome -> outcome.startsWith("ok "));
    }

    @Test
    void laneOnlyChangesWhenNothingIsInFlight() {
        a.send(b, "echo", "small");
        a.send(b, "echo", LARGE);
        net.run(100);
        a.send(b, "echo", LARGE);
        net.run(100);

        List<Integer> lanes = lanes(a, "echo");
        assertThat(lanes.get(1)).isEqualTo(lanes.get(0));
        assertThat(lanes.get(2)).isNotEqualTo(lanes.get(0));
    }

    @Test
    void addressesShareACongestedLaneRoundRobin() {
        int lane = Conversation.lane("much", ExchangeNet.LANES);
        String other = IntStream.range(0, 100)
                .mapToObj(i -> "other" + i)
                .filter(address -> Conversation.lane(address, ExchangeNet.LANES) == lane)
                .findFirst()
                .orElseThrow();
        a.capacity = 0;
        IntStream.range(0, 10).forEach(i -> a.request(b, "much", "" + i));
        a.request(b, other, "x");

        for (int i = 0; i < 3; i++) {
            a.capacity = 1;
            a.handle(new ExchangeInput.Drained(b.id, lane));
        }

        assertThat(a.outputs(RecordingEffects.Send.class))
                .extracting(sent -> sent.message(MessageFrame.class).address())
                .containsExactly("much", other, "much");
    }
}
