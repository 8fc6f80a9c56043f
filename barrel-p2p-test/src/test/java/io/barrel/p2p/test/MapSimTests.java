package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Replicated maps of full nodes in the simulator. */
class MapSimTests {

    private static final String MAP = "prices";
    private static final int NODES = 12;

    private final SimCluster cluster = SimCluster.of(NODES)
            .seed(9)
            .fullStack(SimSettings.DEFAULT.withMaps(MAP, "other"))
            .joinedThrough(first())
            .settle(Duration.ofMinutes(1));

    private void write(int node, String key, @Nullable String value) {
        cluster.protocols()
                .inject(
                        node,
                        new NodeInput.Execute(new SimLwwMap.Write(
                                MAP,
                                ByteString.copyFromUtf8(key),
                                value == null ? null : ByteString.copyFromUtf8(value))));
    }

    private List<@Nullable String> read(String key) {
        List<@Nullable String> values = new ArrayList<>();
        for (int index : cluster.up()) {
            ByteString value = cluster.protocols().map(index, MAP).get(ByteString.copyFromUtf8(key));
            values.add(value == null ? null : value.toStringUtf8());
        }
        return values;
    }

    @Test
    void whatOneNodeWritesAllRead() {
        write(3, "apple", "1.20");
        cluster.settle(Duration.ofSeconds(1));
        assertThat(read("apple")).hasSize(NODES).containsOnly("1.20");
        write(7, "apple", null);
        cluster.settle(Duration.ofSeconds(1));
        assertThat(read("apple")).hasSize(NODES).containsOnlyNulls();
        assertThat(cluster.protocols().map(3, "other").get(ByteString.copyFromUtf8("apple")))
                .isNull();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.protocols().map(3, "nothing"))
                .withMessageContaining("nothing");
    }

    @Test
    void halvesThatBothWroteAgree() {
        write(0, "both", "before");
        cluster.settle(Duration.ofSeconds(1)).partition(range(0, 6)).settle(Duration.ofSeconds(30));
        write(1, "both", "here");
        write(1, "here", "1");
        cluster.settle(Duration.ofSeconds(1));
        write(8, "both", "there");
        write(8, "there", "2");
        cluster.settle(Duration.ofMinutes(2));
        assertThat(read("both")).containsOnly("here", "there");
        cluster.heal().settle(Duration.ofMinutes(1));
        assertThat(read("both")).hasSize(NODES).containsOnly("there");
        assertThat(read("here")).hasSize(NODES).containsOnly("1");
        assertThat(read("there")).hasSize(NODES).containsOnly("2");
    }

    @Test
    void restartedNodeReadsWhatWasWrittenMeanwhile() {
        cluster.crash(node(5));
        write(2, "apple", "1.30");
        cluster.settle(Duration.ofMinutes(1)).start(node(5)).settle(Duration.ofSeconds(30));
        assertThat(read("apple")).hasSize(NODES).containsOnly("1.30");
    }

    @Test
    void malformedUpdatesAreRefused() {
        List<RefusedUpdate> refused = new ArrayList<>();
        cluster.protocols().listen(new SimProtocols.Listener() {
            @Override
            public void refused(int node, RefusedUpdate what) {
                refused.add(what);
            }
        });
        Peer liar = cluster.views(4).active().get(0).peer();
        GossipMessage.Push junk = new GossipMessage.Push(
                new MessageId(1, 2),
                "barrel_p2p:map:" + MAP,
                liar.node(),
                0,
                ByteBuffer.wrap("junk".getBytes(StandardCharsets.UTF_8)),
                Map.of(),
                0);
        cluster.protocols().inject(4, new NodeInput.Received(liar, new GossipFrame(0, junk)));
        assertThat(refused).isNotEmpty().allSatisfy(update -> {
            assertThat(update.refusal()).isEqualTo(Refusal.MALFORMED);
            assertThat(update.what()).contains("barrel_p2p:map:" + MAP);
        });
    }
}
