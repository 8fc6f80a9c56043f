package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.testsupport.node.PatientNodes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/** Has handlers and services called, and the code that reads, writes and routes their messages. */
final class MessageScripts {

    private MessageScripts() {}

    static void requestHandler(Trial trial) {
        requestTwice(trial, Shop.ORDERS, text -> text);
    }

    static void handlerOfBytes(Trial trial) {
        MessageHandler handler = MessageHandler.replying(message -> {
            trial.call();
            return message.payload();
        });
        trial.atEnd(trial.node().messaging().handle(trial.name, handler)::close);
        requestTwice(trial, trial.name, text -> text);
    }

    static void payloadConstructor(Trial trial) {
        requestTwice(trial, Shop.PARCELS, text -> Map.of("trial", text));
    }

    static void payloadGetter(Trial trial) {
        requestTwice(trial, Shop.RECEIPTS, text -> text);
    }

    private static void requestTwice(Trial trial, String address, Function<String, Object> payload) {
        P2pTemplate template = Pair.template(trial.pair.peer);
        callTwice(
                trial,
                "handler:" + address,
                text -> template.request(trial.pair.hostName, address, payload.apply(text), String.class));
    }

    static void service(Trial trial) {
        Shop.Pricing pricing = pricing(trial);
        callTwice(trial, "service:" + Shop.PRICING, text -> Trial.inBackground(() -> pricing.price(text)));
    }

    static void futureOfService(Trial trial) {
        Shop.Pricing pricing = pricing(trial);
        callTwice(trial, "service:" + Shop.PRICING, pricing::priceLater);
    }

    private static Shop.Pricing pricing(Trial trial) {
        NodeApplication peer = trial.pair.peer;
        trial.pair
                .await("the peer knows the service")
                .until(() -> peer.node().services().whereis(Shop.PRICING).isPresent());
        return peer.context.getBean(P2pClients.class).client(Shop.Pricing.class, Shop.PRICING);
    }

    private static void callTwice(Trial trial, String subject, Function<String, CompletionStage<?>> call) {
        CompletionStage<?> first = call.apply(trial.name + "-first");
        trial.awaitFirstCall();
        CompletionStage<?> next = call.apply(trial.name + "-next");
        trial.proceed(subject);
        trial.awaitOutcome(first, RemoteErrorException.class);
        trial.pair.awaitSuccess("the next call", next);
    }

    static void oneWayHandler(Trial trial) {
        P2pTemplate template = Pair.template(trial.pair.peer);
        CompletionStage<Void> first = template.send(trial.pair.hostName, Shop.NOTES, trial.name);
        trial.awaitFirstCall();
        CompletionStage<Void> next = template.send(trial.pair.hostName, Shop.NOTES, trial.name);
        trial.proceed("handler:" + Shop.NOTES, Problem.Severity.ADVICE);
        trial.pair.awaitSuccess("the first message", first);
        trial.pair.awaitSuccess("the next message", next);
        trial.awaitReport(Shop.NOTES);
    }

    /** The first choice of a call is made on its caller's thread, so the mistake is in that of the failover. */
    static void instanceChoice(Trial trial) {
        ServiceInstance gone = new ServiceInstance("gone", trial.pair.peerName, Map.of(), Instant.EPOCH);
        AtomicInteger choicesOfCaller = new AtomicInteger();
        InstanceChoice choice = instances -> {
            if (trial.isOnScriptThread()) {
                return choicesOfCaller.getAndIncrement() == 0 ? gone : instances.get(0);
            }
            trial.call();
            return instances.get(0);
        };
        trial.atEnd(OtherFeatures.register(trial.pair.host, trial.name)::close);
        ServiceRegistry services = trial.node().services();
        trial.pair
                .await("the service is known")
                .until(() -> services.whereis(trial.name).isPresent());
        Supplier<CompletionStage<?>> call = () -> {
            // If the refusal arrives before the call returns, the caller's thread retries, so the call is made again.
            CompletionStage<?> reply;
            do {
                choicesOfCaller.set(0);
                reply = services.call(trial.name, ByteBuffer.allocate(0), Map.of(), PatientNodes.TIMEOUT, choice);
            } while (choicesOfCaller.get() > 1);
            return reply;
        };

        CompletionStage<?> first = call.get();
        trial.awaitFirstCall();
        CompletionStage<?> next = call.get();
        trial.proceed();
        trial.awaitOutcome(first, Throwable.class);
        trial.pair.awaitSuccess("the next call", next);
    }
}
