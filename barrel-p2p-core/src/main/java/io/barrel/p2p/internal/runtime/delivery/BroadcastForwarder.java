package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.client.Forwarders;
import io.barrel.p2p.internal.client.MessagingPort;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.plumtree.GossipCodec;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Has members forward the broadcasts of a node that has left the overlay but still drains requests, and forwards those
 * of other such nodes. A broadcast keeps its id and origin, so nobody delivers it twice. Any thread may call it; the
 * pending broadcasts are in a concurrent set.
 */
public final class BroadcastForwarder {

    /** The address of the requests. */
    public static final String ADDRESS = Messaging.RESERVED_PREFIX + "forward";

    /** The key of a request's context for the end of a frame that exceeds the largest payload, in Base64. */
    private static final String TAIL = "tail";

    private static final long TIMEOUT_MILLIS = 10_000;
    private static final int MAX_BYTES = 17 << 20;

    private final NodeId self;
    private final Forwarders forwarders;
    private final MessagingPort messaging;
    private final LoopCallQueue requests;
    private final BooleanSupplier hasLeft;
    private final Consumer<NodeInput> feed;
    private final InFlightLimit limit =
            new InFlightLimit("broadcasts", Integer.MAX_VALUE, InFlightLimit.bytes("broadcasts", MAX_BYTES));
    /** Bounded by the limits of messaging. */
    private final Set<CompletableFuture<Void>> pending = ConcurrentHashMap.newKeySet();

    /**
     * Creates an instance with no broadcasts.
     *
     * @param hasLeft whether this node has left; called on the loop
     * @param feed called on the loop
     */
    public BroadcastForwarder(
            NodeId self,
            Roster roster,
            MessagingPort messaging,
            LoopCallQueue requests,
            BooleanSupplier hasLeft,
            Consumer<NodeInput> feed,
            FailureReporter failures) {
        this.self = self;
        this.forwarders = new Forwarders(roster, failures, FailureReporter.Kind.PUBLISH);
        this.messaging = messaging;
        this.requests = requests;
        this.hasLeft = hasLeft;
        this.feed = feed;
    }

    /** Asks members to forward broadcasts of this node, and reports each that none forwards although some may run. */
    // The futures never fail, and are compared by identity.
    @SuppressWarnings({"FutureReturnValueIgnored", "CollectionUndefinedEquality"})
    public void send(List<Push> pushes) {
        for (Push push : pushes) {
            ByteBuffer frame = GossipCodec.encode(new GossipFrame(GossipFrame.NO_EDGE, push));
            CompletableFuture<Void> done = forwarders.ask(self, push.topic(), member -> request(member, frame));
            pending.add(done);
            done.thenRun(() -> pending.remove(done));
        }
    }

    private CompletableFuture<Boolean> request(NodeId member, ByteBuffer frame) {
        int length = Math.min(frame.limit(), Messaging.MAX_PAYLOAD);
        byte[] tail = new byte[frame.limit() - length];
        frame.get(length, tail);
        Map<String, String> context =
                tail.length == 0 ? Map.of() : Map.of(TAIL, Base64.getEncoder().encodeToString(tail));
        if (Bounds.bytes(context) > Bounds.MAX_CONTEXT) {
            return CompletableFuture.failedFuture(new GossipException("payload and context are too large to forward"));
        }
        return messaging
                .submit(member, ADDRESS, frame.slice(0, length), context, true, TIMEOUT_MILLIS)
                .thenApply(ByteBuffer::hasRemaining);
    }

    /** Completes when the broadcasts that were passed to {@link #send} so far are forwarded or reported. */
    public CompletableFuture<Void> whenDone() {
        return CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new));
    }

    /** Forwards the broadcast of another node. The reply has one byte, or none if this node has left too. */
    public CompletableFuture<ByteBuffer> onRequest(Message request) {
        byte[] tail = Base64.getDecoder().decode(request.context().getOrDefault(TAIL, ""));
        ByteBuffer frame = ByteBuffer.allocate(request.payload().remaining() + tail.length);
        frame.put(request.payload().duplicate()).put(tail).flip();
        if (!(GossipCodec.decode(frame).map(GossipFrame::message).orElse(null) instanceof Push push)) {
            throw new MalformedInputException("a request to " + ADDRESS + " has no broadcast");
        }
        Consumer<LoopCall<ByteBuffer>> forward = call -> {
            boolean stays = !hasLeft.getAsBoolean();
            if (stays) {
                feed.accept(new NodeInput.Forward(request.from(), push));
            }
            call.complete(ByteBuffer.allocate(stays ? 1 : 0));
        };
        return requests.submit(
                limit,
                NodeMemory.MESSAGE_OVERHEAD_BYTES + frame.remaining(),
                LoopCall.Task.of(forward, GossipException::new, () -> new GossipException(self + " stopped")));
    }
}
