package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.node.PatientNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/** Uses features that have nothing to do with a mistake. */
final class OtherFeatures {

    static final String ECHO = "echo";

    private static final String NEWS = "news";
    private static final AtomicInteger probes = new AtomicInteger();

    private OtherFeatures() {}

    /**
     * Asserts that a map write, a broadcast and a service call succeed in both directions.
     *
     * @param other the peer, or the host itself while it is alone
     */
    static void assertCallsGoOn(Pair pair, NodeApplication other) {
        List<Runnable> checks = new ArrayList<>(begin(pair, pair.host, other));
        checks.addAll(begin(pair, other, pair.host));
        checks.forEach(Runnable::run);
    }

    private static List<Runnable> begin(Pair pair, NodeApplication from, NodeApplication to) {
        String probe = "probe-" + probes.incrementAndGet();
        CompletionStage<Void> write = Pair.map(from, "probes").put(probe, "written");
        CompletionStage<Void> broadcast = Pair.template(from).publish(NEWS, probe);
        CompletionStage<String> call = echo(from, to);
        ReplicatedMap<String, String> replica = Pair.map(to, "probes");
        return List.of(
                () -> pair.awaitSuccess("another map's write", write),
                () -> pair.awaitSuccess("another topic's broadcast", broadcast),
                () -> pair.awaitSuccess("another service's call", call),
                () -> pair.await("another map is replicated")
                        .until(() -> replica.get(probe).isPresent()),
                () -> awaitHeard(pair, to, probe));
    }

    @SuppressWarnings("try") // the service only has to be registered
    static void assertEventsGoOn(Pair pair) {
        String probe = "probe-" + probes.incrementAndGet();
        try (Subscription service = register(pair.host, probe)) {
            awaitHeard(pair, pair.host, probe);
        }
    }

    /** Causes the event {@link ServiceRegistered}. */
    static Subscription register(NodeApplication application, String service) {
        return application.node().services().register(service, Map.of(), MessageHandler.replying(Message::payload));
    }

    /** Waits until the innocent listeners have got that broadcast, or the registration of that service. */
    static void awaitHeard(Pair pair, NodeApplication application, String text) {
        Map<String, Boolean> heard = application.context.getBean(Listeners.class).beganInterrupted;
        pair.await("another listener is called").until(() -> heard.containsKey(text));
        assertThat(heard.get(text)).as("another listener begins interrupted").isFalse();
    }

    static CompletionStage<String> echo(NodeApplication from, NodeApplication to) {
        NodeId node = to.name();
        InstanceChoice there = instances -> instances.stream()
                .filter(instance -> instance.node().equals(node))
                .findFirst()
                .orElseThrow();
        return from.context
                .getBean(P2pClients.class)
                .client(Echo.class, ECHO, PatientNodes.TIMEOUT, there)
                .echo("hello");
    }

    public interface Echo {
        CompletableFuture<String> echo(String text);
    }

    @Import({Listeners.class, EchoService.class})
    static class Beans {}

    @P2pService(ECHO)
    static class EchoService implements Echo {

        @Override
        public CompletableFuture<String> echo(String text) {
            return CompletableFuture.completedFuture(text);
        }
    }

    static class Listeners {

        final Map<String, Boolean> beganInterrupted = new ConcurrentHashMap<>();

        @P2pListener(topic = NEWS)
        void onNews(String text) {
            beganInterrupted.put(text, Thread.currentThread().isInterrupted());
        }

        /** Has the lowest precedence, so it follows the listeners that make mistakes. */
        @EventListener
        void onRegistered(ServiceRegistered event) {
            onNews(event.service());
        }
    }
}
