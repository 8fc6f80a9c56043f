package com.example.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.chat.Client.Transport;
import com.example.chat.Ledger.Outcome;
import com.example.chat.Ledger.Subscription;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClientException;

/** The test is the load balancer: it uses an instance from its first successful readiness probe until its SIGTERM. */
class RollingRestartTests {

    private static final int CLIENTS = 200;

    private final Cluster cluster = new Cluster();
    private final Ledger ledger = new Ledger();
    private final List<Visitor> visitors =
            IntStream.range(0, CLIENTS).mapToObj(Visitor::new).toList();
    private final List<Instance> inService = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService publisher = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledExecutorService connector = Executors.newScheduledThreadPool(4);

    @AfterEach
    void stop() {
        publisher.shutdownNow();
        connector.shutdownNow();
        cluster.close();
    }

    @Test
    void subscribedClientsGetEachAcknowledgedMessageOnce() throws IOException {
        cluster.start(
                "rolling",
                3,
                "-Dspring.lifecycle.timeout-per-shutdown-phase=5m",
                "-Dserver.tomcat.connection-timeout=5m");
        inService.addAll(cluster.instances);
        visitors.forEach(visitor -> connector.scheduleWithFixedDelay(visitor::reconnect, 0, 50, TimeUnit.MILLISECONDS));
        await().until(() -> visitors.stream().allMatch(visitor -> visitor.instance != null));
        publisher.scheduleWithFixedDelay(this::publish, 0, 50, TimeUnit.MILLISECONDS);
        assertDelivery("before the restarts");

        for (Instance instance : cluster.instances) {
            stopDuringASlowRequest(instance);
            assertDelivery("after an instance has stopped");
            assertThat(instance.warnings()).isEmpty();

            instance.start();
            instance.awaitReady();
            inService.add(instance);
            await().until(() -> visitors.stream().allMatch(visitor -> visitor.instance != null));
            assertDelivery("after an instance has started");
        }

        for (Instance instance : cluster.instances) {
            await().untilAsserted(() ->
                    assertThat(instance.get("/subscriptions").lines()).hasSize(CLIENTS));
            assertThat(instance.warnings()).isEmpty();
        }
    }

    /** The request withholds its body, and so the shutdown. Its message is the last thing that the instance sends. */
    private void stopDuringASlowRequest(Instance instance) throws IOException {
        try (Socket request = new Socket("127.0.0.1", instance.port())) {
            request.setSoTimeout(60_000);
            PrintStream out = new PrintStream(request.getOutputStream());
            Scanner response = new Scanner(request.getInputStream()).useDelimiter("\r\n\r\n");
            out.print("POST /publish?to=/topic/room HTTP/1.1\r\nHost: localhost\r\n");
            out.print("Content-Length: 6\r\nExpect: 100-continue\r\n\r\n");
            assertThat(response.next()).startsWith("HTTP/1.1 100");

            terminate(instance);
            instance.awaitDraining();
            await("the stopping instance disconnects its clients")
                    .until(() -> visitorsOf(instance).isEmpty());
            assertDelivery("while an instance is stopping");

            int last = ledger.next.getAndIncrement();
            out.print("%06d".formatted(last));
            assertThat(response.next()).startsWith("HTTP/1.1 200");
            ledger.acknowledged.add(last);
        }
        instance.awaitExit();
    }

    /** Holds up the publisher, so that each message is either due before the signal or sent after it. */
    private synchronized void terminate(Instance instance) {
        inService.remove(instance);
        awaitDelivery(ledger.next.get(), "before SIGTERM");
        visitorsOf(instance).forEach(visitor -> visitor.subscription.closing = ledger.next.get());
        instance.sigterm();
    }

    private List<Visitor> visitorsOf(Instance instance) {
        return visitors.stream().filter(visitor -> visitor.instance == instance).toList();
    }

    private synchronized void publish() {
        int message = ledger.next.getAndIncrement();
        try {
            inService.get(message % inService.size()).publish("/topic/room", String.valueOf(message));
            ledger.acknowledged.add(message);
        } catch (RestClientException e) {
            System.out.println("Message " + message + " was not acknowledged: " + e);
        }
    }

    /** Lets 30 more messages pass, and checks all so far. */
    private void assertDelivery(String when) {
        int messages = ledger.acknowledged.size() + 30;
        await().until(() -> ledger.acknowledged.size() >= messages);
        awaitDelivery(messages, when);
        System.out.printf("%d messages %s: %s%n", messages, when, ledger.count(messages));
    }

    private void awaitDelivery(int before, String when) {
        await(when)
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(ledger.count(before))
                        .doesNotContainKeys(Outcome.LOST_WHILE_SUBSCRIBED, Outcome.DOUBLED));
    }

    private final class Visitor {

        private final int number;
        volatile Subscription subscription;

        /** Null while it is not subscribed. */
        volatile Instance instance;

        Visitor(int number) {
            this.number = number;
        }

        void reconnect() {
            if (instance != null) {
                return;
            }
            // Every tenth client waits for its own instance, so that a new process has subscribers as soon as it is
            // ready.
            List<Instance> ready = List.copyOf(inService);
            Instance target = number % 10 == 0 ? cluster.get(number) : ready.get(number % ready.size());
            if (ready.contains(target)) {
                subscribeAt(target);
            }
        }

        private void subscribeAt(Instance target) {
            String user = "user-" + number;
            subscription = ledger.open(user);
            try {
                Client client = new Client(Transport.WEBSOCKET, target, user, subscription::receive);
                client.subscribe("/topic/room");
                subscription.confirmed = ledger.next.get();
                instance = target;
                client.closed.thenRun(() -> {
                    subscription.closed = ledger.next.get();
                    instance = null;
                });
            } catch (Exception e) {
                System.out.println(user + " tries again after " + e);
            }
        }
    }
}
