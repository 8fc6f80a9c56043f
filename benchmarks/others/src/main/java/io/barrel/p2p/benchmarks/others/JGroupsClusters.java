package io.barrel.p2p.benchmarks.others;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.blocks.ReplicatedHashMap;
import org.jgroups.util.NameCache;

/** JGroups over TCP and TLS. Its coordinator is the leader. */
final class JGroupsClusters implements Clusters {

    @Override
    public Member start(Place place, Consumer<ByteBuffer> heard) throws Exception {
        JChannel channel = JGroups.channel(place).name(Integer.toString(place.port()));
        channel.setReceiver(new Receiver() {
            @Override
            public void receive(Message message) {
                heard.accept(ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength()));
            }
        });
        channel.connect("benchmarks");
        return new Started(channel);
    }

    private record Started(JChannel channel) implements Member {

        @Override
        public int known() {
            return channel.getView().size();
        }

        @Override
        public void broadcast(byte[] payload) throws Exception {
            channel.send(null, payload);
        }

        @Override
        public int leader() {
            String name = NameCache.get(channel.getView().getCoord());
            return name == null ? 0 : Integer.parseInt(name);
        }

        /** The map takes the place of the channel's receiver. */
        @Override
        public SharedMap map() {
            return new Opened(new ReplicatedHashMap<>(channel));
        }
    }

    private record Opened(ReplicatedHashMap<String, byte[]> map) implements SharedMap {

        @Override
        public void listen(Consumer<byte[]> listener) {
            map.addNotifier(new Listening(listener));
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
        public void fetch() throws Exception {
            map.start(Await.PATIENCE.toMillis());
        }

        @Override
        public int size() {
            return map.size();
        }
    }

    private record Listening(Consumer<byte[]> listener) implements ReplicatedHashMap.Notification<String, byte[]> {

        @Override
        public void entrySet(String key, byte[] value) {
            listener.accept(value);
        }

        @Override
        public void entryRemoved(String key) {}

        @Override
        public void viewChange(View view, List<Address> joined, List<Address> left) {}

        @Override
        public void contentsSet(Map<String, byte[]> entries) {}

        @Override
        public void contentsCleared() {}
    }
}
