package io.barrel.p2p;

import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * A node with a small heap. {@code serve DIRECTORY} prints its address; for each line {@code taken} that it reads, how
 * much memory it has given out; and for {@code heap}, how much of the heap is in use after a collection, in bytes.
 * {@code spread DIRECTORY CONTACT} and {@code callers DIRECTORY CONTACT} send it messages of the largest size, and
 * print what became of them.
 */
final class SmallHeapMain {

    private static final NodeId SERVER = NodeId.of("server@test");
    private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(60);
    private static final int ADDRESSES = 200;
    private static final int CALLERS = 64;
    private static final int ROUNDS = 5;

    private SmallHeapMain() {}

    public static void main(String[] args) throws Exception {
        PrintStream responses = System.out;
        System.setOut(System.err); // where the log goes
        String role = args[0];
        boolean serves = role.equals("serve");
        try (LocalNode node = new LocalNode(
                Path.of(args[1]),
                serves ? "server" : "client",
                config -> serves ? config : config.contactNodes(List.of(args[2])))) {
            if (serves) {
                handle(node.p2p.messaging());
            }
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            node.p2p.metrics().bindTo(meters);
            node.start();
            if (serves) {
                responses.println(node.contact());
                BufferedReader questions = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
                for (String next = questions.readLine(); next != null; next = questions.readLine()) {
                    responses.println(next.equals("heap") ? heap() : taken(meters));
                }
                return;
            }
            Awaitility.await()
                    .atMost(AWAIT_TIMEOUT)
                    .until(() -> node.p2p.roster().members().size() > 1);
            Map<String, Integer> outcomes = role.equals("spread") ? spread(node.p2p.messaging()) : callers(node);
            outcomes.forEach((outcome, count) -> responses.println(count + " " + outcome));
            if (role.equals("spread")) {
                send(node.p2p.messaging(), 1)
                        .forEach((outcome, count) -> responses.println("afterwards " + count + " " + outcome));
            }
            // The last future completes a moment before what it took is given back.
            Awaitility.await().atMost(AWAIT_TIMEOUT).until(() -> taken(meters) == 0);
            responses.println("nothing is taken");
        }
    }

    private static void handle(Messaging messaging) {
        MessageHandler echo = MessageHandler.replying(message -> message.payload());
        for (int i = 0; i < ADDRESSES; i++) {
            messaging.handle("a" + i, echo);
        }
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Bytes of messages and replies. */
    private static long taken(SimpleMeterRegistry meters) {
        return (long) (meters.get("barrel.p2p.memory.used")
                        .tag("kind", "sent")
                        .gauge()
                        .value()
                + meters.get("barrel.p2p.memory.used")
                        .tag("kind", "received")
                        .gauge()
                        .value());
    }

    private static Map<String, Integer> spread(Messaging messaging) {
        return send(messaging, Messaging.MAX_PAYLOAD);
    }

    /** One message to each address, at once. */
    private static Map<String, Integer> send(Messaging messaging, int bytes) {
        ByteBuffer payload = ByteBuffer.allocate(bytes);
        List<CompletableFuture<String>> outcomes = new ArrayList<>();
        for (int i = 0; i < ADDRESSES; i++) {
            outcomes.add(messaging
                    .request(SERVER, "a" + i, payload, AWAIT_TIMEOUT)
                    .handle((reply, failure) -> outcome(failure))
                    .toCompletableFuture());
        }
        return count(outcomes.stream().map(CompletableFuture::join).toList());
    }

    /** Each waits for its answer before it sends again. */
    private static Map<String, Integer> callers(LocalNode node) throws InterruptedException {
        List<String> outcomes = Collections.synchronizedList(new ArrayList<>());
        ByteBuffer payload = ByteBuffer.allocate(Messaging.MAX_PAYLOAD);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            Thread caller = new Thread(() -> {
                for (int round = 0; round < ROUNDS; round++) {
                    outcomes.add(node.p2p
                            .messaging()
                            .request(SERVER, "a0", payload, AWAIT_TIMEOUT)
                            .handle((reply, failure) -> outcome(failure))
                            .toCompletableFuture()
                            .join());
                }
            });
            threads.add(caller);
            caller.start();
        }
        for (Thread caller : threads) {
            caller.join(TimeUnit.MINUTES.toMillis(5));
        }
        return count(outcomes);
    }

    private static Map<String, Integer> count(List<String> outcomes) {
        Map<String, Integer> counts = new TreeMap<>();
        outcomes.forEach(outcome -> counts.merge(outcome, 1, Integer::sum));
        return counts;
    }

    private static String outcome(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null) {
            return "ok";
        }
        return cause instanceof MessagingException refused
                        && String.valueOf(refused.getMessage()).contains("memory.heap-percent")
                ? "no memory"
                : String.valueOf(cause).replaceAll(" a\\d+", " a");
    }
}
