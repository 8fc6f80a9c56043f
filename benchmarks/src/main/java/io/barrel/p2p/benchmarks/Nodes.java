package io.barrel.p2p.benchmarks;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The nodes of the benchmarks. All have the default configuration, except their own cookie, and run on loopback. */
public final class Nodes {

    /** Makes the calls. */
    static final NodeId CALLER = NodeId.of("caller@bench");
    /** Is called, in the other process. */
    public static final NodeId CALLED = NodeId.of("called@bench");
    /** Restarts to open new connections. Its only peer is {@link #DOOR}, so no other links are opened meanwhile. */
    static final NodeId VISITOR = NodeId.of("visitor@bench");
    /** Is connected to, in the other process. */
    static final NodeId DOOR = NodeId.of("door@bench");

    /** The address that is called. */
    static final String ADDRESS = "tally";

    private static final AuthConfig AUTH =
            AuthConfig.builder().cookie(Cookie.of("barrel_p2p-benchmarks")).build();

    private static final CompletableFuture<ByteBuffer> NO_REPLY =
            CompletableFuture.completedFuture(ByteBuffer.allocate(0));

    private Nodes() {}

    /** Creates a node with its data below a directory, and does not start it. */
    public static BarrelP2p create(NodeId name, Path base) {
        return create(name, base, List.of());
    }

    /** Creates a node that finds others through contacts, and does not start it. */
    public static BarrelP2p create(NodeId name, Path base, List<String> contacts) {
        return Codec.INCUBATOR.create(configuration(name, base).contactNodes(contacts));
    }

    /** The configuration of a node with its data below a directory. */
    public static BarrelP2pConfig.Builder configuration(NodeId name, Path base) {
        return BarrelP2pConfig.builder()
                .nodeName(name)
                .bindAddress("127.0.0.1")
                .dataDir(base.resolve(name.name()))
                .auth(AUTH);
    }

    /** Starts a node with a {@link Tally}. */
    public static BarrelP2p startCalled(NodeId name, Path base) {
        return startCalled(configuration(name, base));
    }

    static BarrelP2p startCalled(BarrelP2pConfig.Builder configuration) {
        return startCalled(configuration, Codec.INCUBATOR);
    }

    static BarrelP2p startCalled(BarrelP2pConfig.Builder configuration, Codec codec) {
        BarrelP2p node = codec.create(configuration);
        Tally tally = new Tally();
        node.messaging().handle(ADDRESS, message -> handle(tally, message));
        node.streams().accept(ADDRESS, stream -> count(tally, stream.input()));
        node.start();
        return node;
    }

    private static void count(Tally tally, InputStream in) throws IOException {
        byte[] message = new byte[Pair.LARGE];
        while (in.readNBytes(message, 0, message.length) == message.length) {
            tally.count(ByteBuffer.wrap(message));
        }
    }

    private static CompletableFuture<ByteBuffer> handle(Tally tally, Message message) {
        if (message.wantsReply()) {
            return CompletableFuture.completedFuture(tally.answer(message.payload()));
        }
        tally.count(message.payload());
        return NO_REPLY;
    }

    /** The contact of a running node. */
    public static String contact(BarrelP2p node) {
        return node.node().orElseThrow().self().address().toString();
    }
}
