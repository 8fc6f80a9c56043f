package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.Buffers;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Broadcasts of a node that may be started and stopped. Any thread. */
public final class GossipClient implements Gossip {

    private final Supplier<Optional<? extends GossipPort>> running;
    private final GossipConfig config;
    private final Subscribers subscribers;
    private final NotRunning notRunning;
    private final FailureReporter failures;

    /**
     * Broadcasts through the node that currently runs.
     *
     * @param running the running node; empty while none runs
     * @param subscribers kept over restarts of the node
     */
    public GossipClient(
            Supplier<Optional<? extends GossipPort>> running,
            GossipConfig config,
            Subscribers subscribers,
            NotRunning notRunning,
            FailureReporter failures) {
        this.running = running;
        this.config = config;
        this.subscribers = subscribers;
        this.notRunning = notRunning;
        this.failures = failures;
    }

    @Override
    public CompletionStage<Void> publish(String topic, ByteBuffer payload) {
        return publish(topic, payload, Map.of());
    }

    @Override
    public CompletionStage<Void> publish(String topic, ByteBuffer payload, Map<String, String> context) {
        Topics.requireUserTopic(topic);
        Bounds.requireContext(context);
        try {
            config.requireSize(payload.remaining());
        } catch (IllegalArgumentException e) {
            // Reported too, because the caller may never see an exception that is thrown after a commit.
            throw failures.callFailed(Kind.PUBLISH, topic, e);
        }
        ByteBuffer copy = Buffers.copy(payload);
        return running.get()
                .map(node -> node.publish(topic, copy, Map.copyOf(context)))
                .orElseGet(() -> CompletableFuture.failedFuture(failures.callFailed(
                        Kind.PUBLISH, topic, new GossipException(notRunning.warnAndMessage("publish to " + topic)))));
    }

    @Override
    public Subscription subscribe(String topic, GossipListener listener) {
        return subscribers.subscribe(topic, listener);
    }

    @Override
    public GossipStatus status() {
        return running.get().map(GossipPort::gossip).orElse(GossipStatus.NONE);
    }
}
