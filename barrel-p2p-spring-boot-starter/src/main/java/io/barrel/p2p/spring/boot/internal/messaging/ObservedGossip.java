package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.internal.base.problem.Problems;
import io.micrometer.observation.ObservationRegistry;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Gossip whose broadcasts and listeners are observed. */
public final class ObservedGossip implements Gossip {

    private final Gossip gossip;
    private final MessageObservations observations;

    /** Observes the calls of the given gossip. */
    public ObservedGossip(Gossip gossip, ObservationRegistry registry, Problems problems) {
        this.gossip = gossip;
        this.observations = new MessageObservations(registry, problems);
    }

    @Override
    public CompletionStage<Void> publish(String topic, ByteBuffer payload) {
        return publish(topic, payload, Map.of());
    }

    @Override
    public CompletionStage<Void> publish(String topic, ByteBuffer payload, Map<String, String> context) {
        return observations.publish(
                topic,
                context,
                traced -> traced.isEmpty() ? gossip.publish(topic, payload) : gossip.publish(topic, payload, traced));
    }

    @Override
    public Subscription subscribe(String topic, GossipListener listener) {
        return gossip.subscribe(topic, new Observed(listener));
    }

    @Override
    public GossipStatus status() {
        return gossip.status();
    }

    private final class Observed implements GossipListener {

        private final GossipListener listener;

        Observed(GossipListener listener) {
            this.listener = listener;
        }

        @Override
        public String toString() {
            return listener.toString();
        }

        @Override
        public void onBroadcast(Broadcast broadcast) {
            observations.listen(broadcast, () -> {
                if (listener instanceof ListenerMethod method) {
                    return method.invoke(broadcast);
                }
                listener.onBroadcast(broadcast);
                return null;
            });
        }

        @Override
        public void onLagged(Lagged lagged) {
            observations.listen(lagged, () -> {
                if (listener instanceof ListenerMethod method) {
                    return method.invoke(lagged);
                }
                listener.onLagged(lagged);
                return null;
            });
        }
    }
}
