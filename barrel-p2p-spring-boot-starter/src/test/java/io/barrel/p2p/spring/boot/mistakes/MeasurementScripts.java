package io.barrel.p2p.spring.boot.mistakes;

import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Has observation handlers and meter filters called. Their failure costs a warning, but never what is measured. */
final class MeasurementScripts {

    private MeasurementScripts() {}

    static void observedRequest(Trial trial) {
        MessageHandler echo = MessageHandler.replying(Message::payload);
        trial.atEnd(trial.pair.peer.node().messaging().handle(Shop.OBSERVED, echo)::close);
        // In the background, because an observation may stop on the thread that has begun it.
        measureTwice(
                trial,
                "barrel.p2p.request",
                text -> Trial.inBackground(
                        () -> request(trial.pair.host, trial.pair.peerName).join()));
    }

    static void observedHandler(Trial trial) {
        measureTwice(trial, "barrel.p2p.handle", text -> request(trial.pair.peer, trial.pair.hostName));
    }

    private static CompletableFuture<?> request(NodeApplication from, NodeId to) {
        return Pair.template(from)
                .request(to, Shop.OBSERVED, "text", String.class)
                .toCompletableFuture();
    }

    static void observedListener(Trial trial) {
        measureTwice(
                trial,
                "barrel.p2p.listen",
                text -> Pair.template(trial.pair.peer).publish(Shop.OBSERVED, text));
        awaitBothPayloads(trial);
    }

    static void observedReminder(Trial trial) {
        measureTwice(trial, "barrel.p2p.task.execution", text -> ScheduleScripts.remind(trial, Shop.OBSERVED, text));
        awaitBothPayloads(trial);
    }

    private static void awaitBothPayloads(Trial trial) {
        Set<String> observed = trial.pair.host.context.getBean(Shop.Methods.class).observed;
        trial.pair
                .await("the observed method is called both times")
                .until(() -> observed.containsAll(List.of(trial.name + "-first", trial.name + "-next")));
    }

    /** A filter is asked only when a timer is registered, so the timers are removed first. */
    static void meterFilter(Trial trial) {
        MeterRegistry registry = trial.pair.host.context.getBean(MeterRegistry.class);
        registry.find(Extensions.REQUEST_DURATION).meters().forEach(registry::remove);
        measureTwice(trial, Extensions.REQUEST_DURATION, text -> OtherFeatures.echo(trial.pair.host, trial.pair.peer));
    }

    private static void measureTwice(Trial trial, String measurement, Function<String, CompletionStage<?>> measured) {
        CompletionStage<?> first = measured.apply(trial.name + "-first");
        trial.awaitFirstCall();
        CompletionStage<?> next = measured.apply(trial.name + "-next");
        trial.proceed();
        trial.pair.awaitSuccess("the first measured call", first);
        trial.pair.awaitSuccess("the next measured call", next);
        if (trial.mistake.isThrown()) {
            // Such a warning is logged once a minute, so it may be that of an earlier mistake.
            trial.pair
                    .await("the lost measurement is reported")
                    .until(() -> trial.isReported("")
                            || trial.pair.log.warnings().stream().anyMatch(line -> line.contains(measurement + " ")));
        }
    }
}
