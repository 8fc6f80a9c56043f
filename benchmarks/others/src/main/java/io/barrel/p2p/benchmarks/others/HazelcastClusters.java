package io.barrel.p2p.benchmarks.others;

import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.replicatedmap.ReplicatedMap;
import com.hazelcast.topic.ITopic;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Consumer;

/** Hazelcast, whose topics are its broadcasts. Its oldest member is the leader. */
final class HazelcastClusters implements Clusters {

    private static final String NAME = "benchmarks";

    @Override
    public Member start(Place place, Consumer<ByteBuffer> heard) {
        HazelcastInstance instance = Hazelcast.newHazelcastInstance(Hazelcasts.configuration(place));
        ITopic<byte[]> topic = instance.getTopic(NAME);
        topic.addMessageListener(message -> heard.accept(ByteBuffer.wrap(message.getMessageObject())));
        return new Started(instance, topic);
    }

    private record Started(HazelcastInstance instance, ITopic<byte[]> topic) implements Member {

        @Override
        public int known() {
            return instance.getCluster().getMembers().size();
        }

        @Override
        public boolean isSettled() {
            return instance.getPartitionService().isClusterSafe();
        }

        @Override
        public void broadcast(byte[] payload) {
            topic.publish(payload);
        }

        @Override
        public int leader() {
            return instance.getCluster()
                    .getMembers()
                    .iterator()
                    .next()
                    .getAddress()
                    .getPort();
        }

        @Override
        public SharedMap map() {
            return new Opened(instance.getReplicatedMap(NAME));
        }
    }

    private record Opened(ReplicatedMap<String, byte[]> map) implements SharedMap {

        @Override
        public void listen(Consumer<byte[]> listener) {
            map.addEntryListener(new EntryAdapter<>() {
                @Override
                public void onEntryEvent(EntryEvent<String, byte[]> event) {
                    listener.accept(event.getValue());
                }
            });
        }

        @Override
        public void put(String key, byte[] value) {
            map.put(key, value);
        }

        @Override
        public void putAll(Map<String, byte[]> entries) {
            map.putAll(entries);
        }

        @Override
        public int size() {
            return map.size();
        }
    }
}
