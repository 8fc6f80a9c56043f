package io.barrel.p2p.benchmarks.others;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.pubsub.DistributedPubSub;
import org.apache.pekko.cluster.pubsub.DistributedPubSubMediator.Publish;
import org.apache.pekko.cluster.pubsub.DistributedPubSubMediator.Subscribe;

/** Pekko, with its distributed publish and subscribe. */
final class PekkoClusters implements Clusters {

    private static final String TOPIC = "benchmarks";

    @Override
    public Member start(Place place, Consumer<ByteBuffer> heard) {
        ActorSystem system = Pekkos.start(place);
        ActorRef mediator = DistributedPubSub.get(system).mediator();
        ActorRef hearing = system.actorOf(Props.create(Hearing.class, () -> new Hearing(heard)));
        mediator.tell(new Subscribe(TOPIC, hearing), hearing);
        return new Started(Cluster.get(system), mediator);
    }

    @Override
    public boolean hasMap() {
        return false;
    }

    private static final class Hearing extends AbstractActor {

        private final Consumer<ByteBuffer> heard;

        Hearing(Consumer<ByteBuffer> heard) {
            this.heard = heard;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(byte[].class, payload -> heard.accept(ByteBuffer.wrap(payload)))
                    .matchAny(subscribed -> {})
                    .build();
        }
    }

    private record Started(Cluster cluster, ActorRef mediator) implements Member {

        @Override
        public int known() {
            int up = 0;
            for (org.apache.pekko.cluster.Member member : cluster.state().getMembers()) {
                if (member.status() == MemberStatus.up()) {
                    up++;
                }
            }
            return up;
        }

        @Override
        public int trusted() {
            CurrentClusterState state = cluster.state();
            return known() - state.getUnreachable().size();
        }

        @Override
        public void broadcast(byte[] payload) {
            mediator.tell(new Publish(TOPIC, payload), ActorRef.noSender());
        }

        @Override
        public int leader() {
            Address leader = cluster.state().getLeader();
            return leader == null ? 0 : leader.getPort().orElseThrow();
        }

        @Override
        public SharedMap map() {
            throw new UnsupportedOperationException("its distributed data is not measured");
        }
    }
}
