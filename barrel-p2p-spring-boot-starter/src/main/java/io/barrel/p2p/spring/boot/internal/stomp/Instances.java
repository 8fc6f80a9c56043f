package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Finds the other bridged instances of this application by a service, and sends to all of them. Thread-safe. */
final class Instances {

    private static final String SCOPE = "scope";

    /** What a node charges for a queued message besides its payload (docs/reference/limits.md). */
    private static final int OVERHEAD_BYTES = 512;

    private final BarrelP2p node;
    private final Scope scope;
    private final String name;
    private final Map<NodeId, SendWindow> windows = new ConcurrentHashMap<>();
    private volatile List<Subscription> registrations = List.of();
    private volatile boolean leaving;

    Instances(BarrelP2p node) {
        this.node = node;
        this.scope = node.scope();
        this.name = "stomp:"
                + scope.application()
                        .orElseThrow(() -> new InvalidConfigurationException(
                                "stomp.enabled",
                                "true",
                                "needs the name of the application: set spring.application.name"));
    }

    /** The name of the service, and the address of the messages. */
    String name() {
        return name;
    }

    /** The receiver is called for one message of a sender at a time, in order. */
    void start(Consumer<ByteBuffer> receiver) {
        leaving = false;
        MessageHandler handler = MessageHandler.consuming(message -> receiver.accept(unwrap(message)));
        Map<String, String> metadata =
                scope.name().map(own -> Map.of(SCOPE, own)).orElse(Map.of());
        registrations =
                List.of(node.messaging().handle(name, handler), node.services().register(name, metadata, handler));
    }

    void beforeLeave() {
        leaving = true;
    }

    /** Waits for the acknowledgements of what was sent. */
    void stop() {
        List<Subscription> former = registrations;
        registrations = List.of();
        windows.values().forEach(window -> window.acquire(SendWindow.MAX_BYTES));
        windows.clear();
        former.forEach(Subscription::close);
    }

    /** The youngest first, which is the last to stop in a rolling update. None while stopped. */
    List<NodeId> others() {
        if (registrations.isEmpty()) {
            return List.of();
        }
        return node.services().lookup(name).stream()
                .skip(1) // this node
                .filter(other -> scope.shares(Scope.of(null, other.metadata().get(SCOPE))))
                .sorted(Comparator.comparing(ServiceInstance::since).reversed())
                .map(ServiceInstance::node)
                .toList();
    }

    /** A node that has left does not learn of new instances, so its first recipient passes the message on to them. */
    void sendToAll(Fields content) {
        List<NodeId> recipients = others();
        if (windows.size() > recipients.size()) {
            windows.keySet().retainAll(recipients);
        }
        ByteBuffer plain = new Fields().add(content).toBuffer();
        for (NodeId to : recipients) {
            if (leaving && to.equals(recipients.get(0))) {
                Fields addressed = new Fields().add(content);
                recipients.forEach(recipient -> addressed.add(recipient.value()));
                send(to, addressed.toBuffer());
            } else {
                send(to, plain.duplicate());
            }
        }
    }

    private ByteBuffer unwrap(Message message) {
        ByteBuffer in = message.payload();
        ByteBuffer content = Fields.read(in);
        if (in.hasRemaining()) {
            int end = in.position();
            Set<NodeId> missed = new LinkedHashSet<>(others());
            missed.remove(message.from());
            while (in.hasRemaining()) {
                missed.remove(NodeId.of(Fields.readText(in)));
            }
            missed.forEach(to -> send(to, message.payload().limit(end)));
        }
        return content;
    }

    /** The node reports a failure as {@code calls_failing}. */
    private void send(NodeId to, ByteBuffer payload) {
        SendWindow window = windows.computeIfAbsent(to, key -> new SendWindow());
        int bytes = window.acquire(payload.remaining() + OVERHEAD_BYTES);
        node.messaging()
                .send(to, name, payload)
                .whenComplete((sent, failure) -> window.release(bytes, failure == null));
    }
}
