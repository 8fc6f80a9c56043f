package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The loads of the table. */
enum Loads implements Load {
    MANY_ADDRESSES("Requests of 1 MiB at once, one address each", 20) {
        @Override
        public void serve(BarrelP2p node, int count) {
            for (int i = 0; i < count; i++) {
                node.messaging().handle("address-" + i, ECHO);
            }
        }

        @Override
        public String bring(BarrelP2p node, NodeId called, int count) throws InterruptedException {
            Outcomes outcomes = new Outcomes();
            for (int i = 0; i < count; i++) {
                outcomes.add(node.messaging().request(called, "address-" + i, ByteBuffer.allocate(MEBIBYTE), TIMEOUT));
            }
            return outcomes.await();
        }
    },

    WAITING_CALLERS("Callers that send 1 MiB and wait for the reply, 5 times each", 64) {
        @Override
        public void serve(BarrelP2p node, int count) {
            node.messaging().handle("echo", ECHO);
        }

        @Override
        public String bring(BarrelP2p node, NodeId called, int count) throws InterruptedException {
            Outcomes outcomes = new Outcomes();
            // One for all: so many of their own would not fit the heap.
            ByteBuffer content = ByteBuffer.allocate(MEBIBYTE);
            List<Thread> callers = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Thread caller = new Thread(() -> call(node.messaging(), called, content, outcomes));
                caller.start();
                callers.add(caller);
            }
            for (Thread caller : callers) {
                caller.join();
            }
            return outcomes.await();
        }

        private void call(Messaging messaging, NodeId called, ByteBuffer content, Outcomes outcomes) {
            for (int i = 0; i < 5; i++) {
                var reply = messaging.request(called, "echo", content, TIMEOUT).toCompletableFuture();
                outcomes.add(reply);
                reply.handle((payload, failure) -> payload).join();
            }
        }
    },

    BLOCKING_HANDLER("Requests at once to a handler that blocks for 100 ms, in any order", 50) {
        @Override
        public void serve(BarrelP2p node, int count) {
            node.messaging().handle("blocks", MessageHandler.unordered(MessageHandler.replying(message -> {
                pause();
                return message.payload();
            })));
        }

        @Override
        public String bring(BarrelP2p node, NodeId called, int count) throws InterruptedException {
            Outcomes outcomes = new Outcomes();
            for (int i = 0; i < count; i++) {
                outcomes.add(node.messaging().request(called, "blocks", ByteBuffer.allocate(64), TIMEOUT));
            }
            return outcomes.await();
        }
    },

    SLOW_LISTENERS("Listeners that take 100 ms, 100 broadcasts for them, and 100 of another topic", 4) {
        @Override
        public void serve(BarrelP2p node, int count) {
            for (int i = 0; i < count; i++) {
                node.gossip().subscribe("slow", broadcast -> pause());
            }
            AtomicLong latest = new AtomicLong();
            node.gossip()
                    .subscribe(
                            "other",
                            broadcast -> latest.accumulateAndGet(
                                    System.currentTimeMillis()
                                            - broadcast.payload().getLong(),
                                    Math::max));
            node.messaging()
                    .handle(
                            "latest",
                            MessageHandler.replying(
                                    message -> ByteBuffer.allocate(Long.BYTES).putLong(0, latest.getAndSet(0))));
        }

        @Override
        public String bring(BarrelP2p node, NodeId called, int count) throws InterruptedException {
            Outcomes outcomes = new Outcomes();
            for (int i = 0; i < 100; i++) {
                outcomes.add(node.gossip().publish("slow", new byte[1_000]));
                outcomes.add(node.gossip()
                        .publish("other", ByteBuffer.allocate(Long.BYTES).putLong(0, System.currentTimeMillis())));
                LockSupport.parkNanos(10_000_000);
            }
            String published = outcomes.await();
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            long latest = Load.ask(node, called, "latest", 0).getLong();
            return published + "; the other topic at most " + latest + " ms late";
        }
    },

    SERVICES("Services registered at once", 100) {
        @Override
        public void serve(BarrelP2p node, int count) {
            node.messaging().handle("register", MessageHandler.replying(message -> {
                int before = node.services().services().size();
                int after = before + message.payload().getInt(0);
                for (int i = before; i < after; i++) {
                    node.services().register("service-" + i, Map.of("version", "1.2.3"), ECHO);
                }
                return message.payload();
            }));
        }

        @Override
        public String bring(BarrelP2p node, NodeId called, int count) throws InterruptedException {
            int before = node.services().services().size();
            long begin = System.nanoTime();
            Outcomes outcomes = new Outcomes();
            ByteBuffer wanted = ByteBuffer.allocate(Integer.BYTES).putInt(0, count);
            outcomes.add(node.messaging().request(called, "register", wanted, TIMEOUT));
            String registered = outcomes.await();
            while (node.services().services().size() < before + count
                    && System.nanoTime() - begin < TIMEOUT.toNanos()) {
                LockSupport.parkNanos(10_000_000);
            }
            return String.format(
                    Locale.ROOT,
                    "%s; %,d seen after %,d ms",
                    registered,
                    node.services().services().size() - before,
                    (System.nanoTime() - begin) / 1_000_000);
        }
    },

    PINS("Pins added by one thread", 640) {
        @Override
        public void serve(BarrelP2p node, int count) {
            // They are added where the load comes from.
        }

        @Override
        public String bring(BarrelP2p node, NodeId called, int count) {
            TrustStore pins = node.trustStore();
            int before = pins.pins().size();
            byte[] key = new byte[PublicKey.LENGTH];
            long begin = 0;
            for (int i = before; i < before + count; i++) {
                // Only the last hundred count: they are added to all others.
                begin = i == before + count - MEASURED_PINS ? System.nanoTime() : begin;
                ByteBuffer.wrap(key).putInt(i);
                pins.pin(NodeId.of("pinned-" + i + "@load"), PublicKey.of(key), Pin.Source.OPERATOR);
            }
            return String.format(
                    Locale.ROOT,
                    "%,d added, the last in %.2f ms each",
                    pins.pins().size() - before,
                    (System.nanoTime() - begin) / 1e6 / MEASURED_PINS);
        }
    };

    private static final int MEASURED_PINS = 100;
    private static final int MEBIBYTE = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final MessageHandler ECHO = MessageHandler.replying(Message::payload);

    private final String title;
    private final int usual;

    Loads(String title, int usual) {
        this.title = title;
        this.usual = usual;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public int usual() {
        return usual;
    }

    private static void pause() {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }
}
