package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.runtime.engine.HeapSize;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.autoconfigure.BarrelP2pCustomizer;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The problems of calls whose stage is ignored, of dropped messages and of unreadable switches. */
class DropProblemTests extends ProblemRows {

    private static final NodeId A = NodeId.of("a@test");

    record Price(int cents) {}

    static class Receiver {
        final List<Price> received = new ArrayList<>();

        @P2pListener("prices")
        void receive(Price price) {
            received.add(price);
        }

        @P2pHandler("prices")
        void handle(Price price) {
            received.add(price);
        }
    }

    static class Forwarder {
        final CountDownLatch entered = new CountDownLatch(1);
        final CountDownLatch read = new CountDownLatch(1);
        final CountDownLatch sent = new CountDownLatch(2);

        @P2pListener("news")
        void forward() throws InterruptedException {
            entered.countDown();
            read.await();
            sent.countDown();
        }
    }

    @Row(ProblemCode.LISTENER_BLOCKED)
    void listenerWritesToAStalledClient() throws InterruptedException {
        Instance a = cluster.add("a")
                .sources(Forwarder.class)
                .listenerThreads(Executors.newSingleThreadExecutor())
                .start();
        Forwarder forwarder = a.bean(Forwarder.class);
        cluster.join(a.bean(P2pTemplate.class).publish("news", "first"));
        assertThat(forwarder.entered.await(1, TimeUnit.MINUTES)).isTrue();
        absentOn(a); // the long call holds up nothing yet

        cluster.join(a.bean(P2pTemplate.class).publish("news", "second"));

        assertThat(begins("warning", "news")).contains("Forwarder.forward of bean");
        endsAfter("move slow work", () -> {
            forwarder.read.countDown();
            assertThat(forwarder.sent.await(1, TimeUnit.MINUTES)).isTrue();
        });
    }

    private static double counted(Instance instance, String kind) {
        return instance.bean(MeterRegistry.class)
                .get("barrel.p2p.failures")
                .tag("kind", kind)
                .functionCounter()
                .count();
    }

    private static long failuresOf(int calls, Supplier<CompletionStage<?>> call) {
        return Stream.generate(call)
                .limit(calls)
                .filter(stage -> stage.toCompletableFuture().isCompletedExceptionally())
                .count();
    }

    private static void repeat(Runnable call) {
        for (int i = 0; i < 100; i++) {
            call.run();
        }
    }

    private Instance startSmall() {
        return cluster.add("a")
                .beans(context -> context.registerBean(
                        BarrelP2pCustomizer.class, () -> node -> node.with(new HeapSize(32 << 20))))
                .start();
    }

    @Row(ProblemCode.CALLS_FAILING)
    void burstExceedsTheMemory() {
        Instance a = startSmall();
        absentOn(a);
        Supplier<CompletionStage<?>> publish = () -> a.node().gossip().publish("rows", new byte[100_000]);
        long failed = failuresOf(200, publish);
        assertThat(begins("warning", "publish:rows")).startsWith(failed + " failed calls");
        assertThat(counted(a, "publish")).isEqualTo((double) failed);
        endsAfter("make fewer calls at once", () -> repeat(() -> cluster.join(publish.get())));
    }

    @Row(ProblemCode.CALLS_FAILING)
    void writesExceedTheMemory() {
        Instance a = startSmall();
        absentOn(a);
        String value = "x".repeat(10_000);
        Supplier<CompletionStage<?>> put = () ->
                a.node().maps().map("rows", MapFormat.TEXT, MapFormat.TEXT).put("key", value);
        long failed = failuresOf(600, put);
        long unscheduled = failuresOf(
                100,
                () -> a.node()
                        .reminders()
                        .schedule(
                                "rows", "name", Reminder.in(Duration.ofDays(1)).payload(new byte[1_000])));
        begins("warning", "map:rows");
        assertThat(counted(a, "map")).isEqualTo((double) failed);
        assertThat(counted(a, "reminder")).isPositive().isEqualTo((double) unscheduled);
        endsAfter("make fewer calls at once", () -> cluster.join(put.get()));
    }

    @Row(ProblemCode.CALLS_FAILING)
    void receiverHasNoHandler() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        P2pTemplate template = b.bean(P2pTemplate.class);
        template.request(A, "shelf", "its caller learns of the failure", String.class);
        absentOn(b);
        repeat(() -> template.send(A, "shelf", "tea"));
        assertThat(begins("warning", "send:shelf")).contains("100 failed calls", "register a handler");
        assertThat(counted(a, "handler")).isEqualTo(100);
        endsAfter("Register a handler", () -> {
            a.node().messaging().handle("shelf", MessageHandler.consuming(message -> {}));
            cluster.join(template.send(A, "shelf", "tea"));
        });
    }

    @Row(ProblemCode.CALLS_FAILING)
    void onlyTheSecondCallToADeadMemberIsAProblem() {
        Instance a = cluster.add("a").sources(Receiver.class).start();
        Instance b = cluster.add("b").sources(Receiver.class).start();
        P2pTemplate template = b.bean(P2pTemplate.class);
        absentOn(b);

        a.crash();
        template.send(A, "prices", new Price(1));

        assertThat(begins("advice", "send:prices")).startsWith("1 failed call so far");
        assertThat(counted(b, "send")).isOne();

        template.send(A, "prices", new Price(2));

        cluster.await("it is counted", () -> b.metered(ProblemCode.CALLS_FAILING) == 1);
        assertThat(cluster.log.alarms()).anyMatch(line -> line.text().contains("send:prices: 2 failed calls"));
        endsAfter(
                "Send to a member that is alive",
                () -> cluster.join(template.send(NodeId.of("b@test"), "prices", new Price(3))));
    }

    @Row(ProblemCode.MESSAGES_DROPPED)
    void configuredQueueLengthIsReached() {
        Instance a = cluster.add("a").sources(Receiver.class).start("barrel.p2p.gossip.queue-length=10");
        absentOn(a);
        Runnable publish = () -> a.bean(P2pTemplate.class).publish("prices", new Price(1));
        repeat(publish);
        assertThat(begins("warning", "listener:prices")).contains("90 dropped messages", "queue-length");
        assertThat(a.bean(Receiver.class).received).hasSize(10);
        endsAfter("raise that limit", () -> {
            a.start("barrel.p2p.gossip.queue-length");
            repeat(publish);
        });
    }

    @Row(ProblemCode.MESSAGES_DROPPED)
    void payloadsAreUnreadable() {
        Instance a = cluster.add("a").sources(Receiver.class).start();
        P2pTemplate template = a.bean(P2pTemplate.class);
        absentOn(a);
        repeat(() -> template.publish("prices", "secret"));
        repeat(() -> template.send(A, "prices", "secret"));
        assertThat(begins("warning", "listener:prices")).contains("100 dropped messages", "Receiver.receive");
        assertThat(counted(a, "handler")).isEqualTo(100);
        assertThat(cluster.log.alarms())
                .hasSize(2)
                .noneMatch(line -> line.text().contains("secret"));
        endsAfter("payload fit", () -> template.publish("prices", new Price(1)));
    }

    @Row(ProblemCode.MESSAGES_DROPPED)
    void nodeThatHasLeftReachesNoMemberToForwardABroadcast() {
        Instance a = cluster.start("a");
        cluster.start("b");
        Runnable publish = () -> a.node().gossip().publish("rows", new byte[1]);
        absentOn(a);

        repeat(publish);
        a.node().leave().toCompletableFuture().join();
        cluster.isolate(a);
        publish.run();

        assertThat(begins("warning", "publish:rows")).startsWith("1 dropped message");
        endsAfter("before the shutdown", () -> {});
    }
}
