package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Has listeners to events, maps, evictions and broadcasts called. They have no caller, so their failure is logged. */
final class ListenerScripts {

    private ListenerScripts() {}

    static void springEvent(Trial trial) {
        trial.atEnd(OtherFeatures.register(trial.pair.host, trial.name + "-first")::close);
        trial.awaitFirstCall();
        trial.atEnd(OtherFeatures.register(trial.pair.host, trial.name + "-next")::close);
        trial.proceed("event:ServiceRegistered");
        OtherFeatures.awaitHeard(trial.pair, trial.pair.host, trial.name + "-first");
        OtherFeatures.awaitHeard(trial.pair, trial.pair.host, trial.name + "-next");
        trial.awaitReport(trial.name);
    }

    static void eventSubscriber(Trial trial) {
        Subscription subscription = trial.node()
                .subscribe(ServiceRegistered.class, event -> Trial.callAt(Place.EVENT_SUBSCRIBER, event.service()));
        trial.atEnd(subscription::close);
        springEvent(trial);
    }

    static void mapListener(Trial trial) {
        List<String> keys = new CopyOnWriteArrayList<>();
        trial.atEnd(Pair.map(trial.pair.host, trial.name).listen((key, value) -> {
            keys.add(key);
            trial.call();
        })::close);
        changeTwoKeys(trial);
        List<String> expected =
                trial.mistake == Mistake.TOO_LARGE_ARRAY ? List.of("first", "first", "next") : List.of("first", "next");
        trial.pair
                .await("the listener gets its keys")
                .untilAsserted(() -> assertThat(keys).containsExactlyInAnyOrderElementsOf(expected));
    }

    static void mapFormat(Trial trial) {
        MapFormat<String> format = new MapFormat<>() {
            @Override
            public ByteBuffer write(String text) throws Exception {
                return MapFormat.TEXT.write(text);
            }

            @Override
            public String read(ByteBuffer bytes) throws Exception {
                trial.call();
                return MapFormat.TEXT.read(bytes);
            }
        };
        List<String> keys = new CopyOnWriteArrayList<>();
        trial.atEnd(
                trial.node().maps().map(trial.name, MapFormat.TEXT, format).listen((key, value) -> keys.add(key))
                        ::close);
        changeTwoKeys(trial);
        trial.pair.await("the listener gets the next key").until(() -> keys.contains("next"));
    }

    private static void changeTwoKeys(Trial trial) {
        ReplicatedMap<String, String> map = Pair.map(trial.pair.peer, trial.name);
        trial.pair.awaitSuccess("the first write", map.put("first", "1"));
        trial.awaitFirstCall();
        trial.pair.awaitSuccess("the next write", map.put("next", "2"));
        trial.proceed("map:" + trial.name);
        trial.awaitReport(trial.name);
    }

    static void evictionListener(Trial trial) {
        EvictionListener listener = new EvictionListener() {
            @Override
            public void evicted(KeyHash key) {
                trial.call();
            }

            @Override
            public void evictedAll() {
                trial.call();
            }
        };
        trial.atEnd(trial.node().evictions().listen(trial.name, listener)::close);
        Evictions ofPeer = trial.pair.peer.node().evictions();
        trial.pair.awaitSuccess("the first eviction", ofPeer.evict(trial.name, KeyHash.of("first")));
        trial.awaitFirstCall();
        trial.pair.awaitSuccess("the next eviction", ofPeer.evict(trial.name, KeyHash.of("next")));
        trial.proceed("eviction:" + trial.name);
        trial.awaitReport(trial.name);
    }

    static void broadcastListener(Trial trial) {
        publishTwice(trial, Shop.PRICES);
    }

    static void broadcastSubscriber(Trial trial) {
        trial.atEnd(trial.node().gossip().subscribe(trial.name, broadcast -> trial.call())::close);
        publishTwice(trial, trial.name);
    }

    private static void publishTwice(Trial trial, String topic) {
        P2pTemplate template = Pair.template(trial.pair.peer);
        trial.pair.awaitSuccess("the first broadcast", template.publish(topic, trial.name));
        trial.awaitFirstCall();
        trial.pair.awaitSuccess("the next broadcast", template.publish(topic, trial.name));
        trial.proceed();
        trial.awaitReport(topic);
    }
}
