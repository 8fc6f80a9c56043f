package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.spring.boot.stomp.StompSessions.Outcome;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Finds the other bridged instances of this application by a service, and sends to all of them. Any thread may call it.
 * The recipients are in a concurrent map, each with its own semaphore and an atomic flag for a gap.
 */
final class Instances {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String SCOPE = "scope";

    /** The metadata that tells an instance from a restarted one of the same name. */
    private static final String ID = "id";

    /** Release 9 sends logouts and frames for sessions only to instances with this metadata. */
    private static final String REVISION = "revision";

    /** The revision of release 9, which reads a UUID as text. An interceptor there would not recognize the header. */
    private static final String WITHOUT_UUIDS = "2";

    /** What a node charges for a queued message besides its payload (docs/reference/limits.md). */
    private static final int OVERHEAD_BYTES = 512;

    final StompProblems problems;

    private final BarrelP2p node;
    private final Scope scope;
    private final String name;
    private final String id = UUID.randomUUID().toString();
    private final Map<NodeId, Recipient> known = new ConcurrentHashMap<>();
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
        this.problems = new StompProblems(node, name);
    }

    /** The name of the service, and the address of the messages. */
    String name() {
        return name;
    }

    /** The receiver gets the messages of each sender in order; {@code onGap} a sender of which some were missed. */
    void start(Consumer<ByteBuffer> receiver, Consumer<NodeId> onGap) {
        leaving = false;
        MessageHandler handler = MessageHandler.consuming(message -> {
            if (!message.wantsReply()) {
                receiver.accept(unwrap(message));
            } else if (Fields.readText(message.payload()).equals(id)) {
                onGap.accept(message.from());
            }
        });
        Map<String, String> metadata = scope.name()
                .map(own -> Map.of(ID, id, REVISION, "3", SCOPE, own))
                .orElse(Map.of(ID, id, REVISION, "3"));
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
        known.values().forEach(recipient -> recipient.backpressure.acquire(SendBackpressure.MAX_BYTES));
        known.clear();
        former.forEach(Subscription::close);
    }

    List<NodeId> others() {
        return recipients().stream().map(Recipient::node).toList();
    }

    /** The other instances, youngest first, as that one stops last in a rolling update. None while stopped. */
    private List<Recipient> recipients() {
        if (registrations.isEmpty()) {
            return List.of();
        }
        return node.services().lookup(name).stream()
                .skip(1) // this node
                .filter(other -> scope.shares(Scope.of(null, other.metadata().get(SCOPE))))
                .sorted(Comparator.comparing(ServiceInstance::since).reversed())
                .map(this::recipient)
                .toList();
    }

    private Recipient recipient(ServiceInstance other) {
        String itsId = other.metadata().getOrDefault(ID, "");
        boolean readsUuids = !WITHOUT_UUIDS.equals(other.metadata().get(REVISION));
        return known.compute(
                other.node(),
                (to, old) -> old != null && old.id.equals(itsId)
                        ? old
                        : new Recipient(to, itsId, readsUuids, new SendBackpressure(), new AtomicBoolean()));
    }

    /** Notifies the instances that have missed messages, once they are back. To be called periodically. */
    void reportGaps() {
        List<Recipient> recipients = recipients();
        if (!recipients.isEmpty()) { // the member list is empty while the node restarts
            known.keySet().removeIf(other -> node.roster().member(other).isEmpty());
        }
        for (Recipient to : recipients) {
            if (to.gap.getAndSet(false)) {
                node.messaging()
                        .request(to.node, name, new Fields().add(to.id).toBuffer(), TIMEOUT)
                        .whenComplete((reply, failure) -> to.gap.compareAndSet(false, failure != null));
            }
        }
    }

    /** The recipients of a message that all instances must get. Marks a gap for each instance that is absent. */
    private List<Recipient> recipientsOfAll() {
        // Before the look-up, because an instance that appears meanwhile has missed nothing.
        List<Recipient> withoutGap =
                known.values().stream().filter(other -> !other.gap.get()).toList();
        List<Recipient> recipients = recipients();
        Set<Recipient> present = new HashSet<>(recipients);
        withoutGap.stream().filter(other -> !present.contains(other)).forEach(absent -> absent.gap.set(true));
        return recipients;
    }

    /** Asks all instances to close sessions. One that does not answer has a gap, and so closes all of them later. */
    CompletionStage<Outcome> closeEverywhere(Fields selection) {
        Set<NodeId> unconfirmed = ConcurrentHashMap.newKeySet();
        CompletionStage<Integer> closed = CompletableFuture.completedStage(0);
        for (Recipient to : recipientsOfAll()) {
            CompletionStage<Integer> there = node.messaging()
                    .request(to.node, closeAddress(), selection.toBuffer(), TIMEOUT)
                    .thenApply(reply -> Integer.valueOf(Fields.readText(reply)))
                    .exceptionally(failure -> {
                        to.gap.set(true);
                        unconfirmed.add(to.node);
                        return 0;
                    });
            closed = closed.thenCombine(there, Integer::sum);
        }
        return closed.thenApply(sum -> new Outcome(sum, unconfirmed));
    }

    String closeAddress() {
        return "close:" + name;
    }

    /** Sends to one instance; {@code what} begins the sentence of a problem. */
    void sendTo(NodeId other, String what, Fields content) {
        Recipient to = known.get(other);
        if (to != null) {
            send(to, what, new Fields().add(content).toBuffer());
        }
    }

    /** A node that has left does not learn of new instances, so its first recipient passes the message on to them. */
    void sendToAll(String what, Fields content) {
        List<Recipient> recipients = recipientsOfAll();
        ByteBuffer plain = new Fields().add(content).toBuffer();
        for (Recipient to : recipients) {
            if (leaving && to.equals(recipients.get(0))) {
                Fields addressed = new Fields().add(content);
                recipients.forEach(recipient -> addressed.add(recipient.node.value()));
                send(to, what, addressed.toBuffer());
            } else {
                send(to, what, plain.duplicate());
            }
        }
    }

    private ByteBuffer unwrap(Message message) {
        ByteBuffer in = message.payload();
        ByteBuffer content = Fields.read(in);
        if (in.hasRemaining()) {
            int end = in.position();
            Set<NodeId> reached = new HashSet<>(Set.of(message.from()));
            while (in.hasRemaining()) {
                reached.add(NodeId.of(Fields.readText(in)));
            }
            recipients().stream()
                    .filter(to -> !reached.contains(to.node))
                    .forEach(to -> send(
                            to,
                            "A message of " + message.from(),
                            message.payload().limit(end)));
        }
        return content;
    }

    /** A message that is oversized or has a header that the recipient cannot read is no gap. */
    private void send(Recipient to, String what, ByteBuffer payload) {
        if (!to.readsUuids && ForwardedMessage.hasUuid(Fields.read(payload.duplicate()))) {
            problems.onRefused(
                    what,
                    "a header holds a UUID, which release 9 on " + to.node + " cannot read",
                    "Upgrade all instances, or send the UUID as text until then.");
            return;
        }
        int size = payload.remaining();
        int permits = to.backpressure.acquire(size + OVERHEAD_BYTES);
        node.messaging().send(to.node, name, payload).whenComplete((sent, failure) -> {
            boolean lost = failure != null && size <= Messaging.MAX_PAYLOAD;
            to.gap.compareAndSet(false, lost);
            to.backpressure.release(permits, !lost);
            if (lost) {
                problems.onLost(what, to.node);
            } else if (failure != null) {
                problems.onRefused(
                        what,
                        "its " + size + " bytes exceed 1 MB",
                        "Send a link, and let clients load the content over HTTP.");
            }
        });
    }

    private record Recipient(
            NodeId node, String id, boolean readsUuids, SendBackpressure backpressure, AtomicBoolean gap) {}
}
