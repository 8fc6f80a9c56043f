package io.barrel.p2p.benchmarks.others;

import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.replicatedmap.ReplicatedMap;
import tools.jackson.databind.json.JsonMapper;

/** An embedded member of Hazelcast, with JSON values in a {@link ReplicatedMap}. */
final class HazelcastOperations implements Operations {

    private final HazelcastInstance instance;
    private final ReplicatedMap<String, byte[]> map;
    private final JsonMapper json;

    HazelcastOperations(Place place, JsonMapper json, Arrivals arrivals) {
        this.instance = Hazelcast.newHazelcastInstance(Hazelcasts.configuration(place));
        // Opening the map assigns the partitions, which would have to migrate to a later member.
        Await.until(
                () -> instance.getCluster().getMembers().size(),
                place.contacts().size());
        this.map = instance.getReplicatedMap(NAME);
        this.json = json;
        map.addEntryListener(new EntryAdapter<>() {
            @Override
            public void onEntryEvent(EntryEvent<String, byte[]> event) {
                arrivals.add(json.readValue(event.getValue(), Price.class));
            }
        });
    }

    @Override
    public boolean isConnected() {
        return instance.getPartitionService().isClusterSafe();
    }

    @Override
    public void perform(Operation operation, int number) {
        map.put(Integer.toString(number % KEYS), json.writeValueAsBytes(Price.numbered(number)));
    }
}
