package io.barrel.p2p.benchmarks;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.ChannelGcConfig;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This library, where a connection is one to a known non-neighbour. For that the other process has its own cluster,
 * whose nodes have few neighbours; this process's node joins it, and closes links to other members as soon as it can.
 */
final class MemberSide implements Side {

    /** The address at which the other process is asked for that cluster. */
    static final String ADDRESS = "members";

    private static final int MEMBERS = 8;
    private static final int NEIGHBOURS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(PATIENCE_SECONDS);

    /** Between two connections, so that the one before is not still being answered. */
    private static final Duration PAUSE = Duration.ofMillis(2);

    private final NodeSide messages;
    private final BarrelP2p node;

    MemberSide(NodeSide messages, Path base) throws InterruptedException {
        this.messages = messages;
        String contact = StandardCharsets.UTF_8
                .decode(Side.get(messages.request(ADDRESS, ByteBuffer.allocate(0))))
                .toString();
        this.node = Codec.INCUBATOR.create(Nodes.configuration(NodeId.of("asking@bench"), base)
                .membership(few())
                .channelGc(new ChannelGcConfig(Duration.ofMillis(100), Duration.ZERO))
                .contactNodes(List.of(contact)));
        node.start();
    }

    private static HyParViewConfig few() {
        return HyParViewConfig.builder().activeSize(NEIGHBOURS).build();
    }

    /** Starts the cluster, in the other process, with which it ends. Returns a contact. */
    static ByteBuffer startCluster(Path base) {
        List<String> contacts = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            contacts.add(Nodes.contact(Nodes.startCalled(Nodes.configuration(NodeId.of("member" + i + "@bench"), base)
                    .membership(few())
                    .contactNodes(List.copyOf(contacts)))));
        }
        return StandardCharsets.UTF_8.encode(contacts.get(0));
    }

    @Override
    public CompletableFuture<ByteBuffer> request(ByteBuffer payload) {
        return messages.request(payload);
    }

    @Override
    public void send(ByteBuffer payload, Consumer<@Nullable Throwable> done) {
        messages.send(payload, done);
    }

    /** The time from the request to its reply: handshake, authentication, and a lane. */
    @Override
    public long connect(ByteBuffer payload) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - end < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            Optional<NodeId> member = withoutLink();
            if (member.isPresent()) {
                long start = System.nanoTime();
                Side.get(node.messaging()
                        .request(member.get(), Nodes.ADDRESS, payload, TIMEOUT)
                        .toCompletableFuture());
                return System.nanoTime() - start;
            }
        }
        throw new IllegalStateException("There is no member without a link");
    }

    private Optional<NodeId> withoutLink() {
        NodeId self = node.node().orElseThrow().self().node();
        return node.roster().members().stream()
                .map(Member::node)
                .filter(member -> !member.equals(self)
                        && node.connections().stream()
                                .noneMatch(link -> link.peer().equals(member)))
                .findAny();
    }

    @Override
    public void close() {
        node.close();
    }
}
