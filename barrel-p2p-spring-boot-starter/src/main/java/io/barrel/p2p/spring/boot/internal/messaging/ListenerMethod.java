package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.spring.boot.internal.method.BeanMethod;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a listener method for broadcasts, and those of its bean that take {@link Lagged} when broadcasts were lost. A
 * failure of a call is only logged.
 */
final class ListenerMethod implements GossipListener {

    private static final Logger logger = LoggerFactory.getLogger(P2pListener.class);

    private final BeanMethod<Broadcast> method;
    private final List<BeanMethod<Lagged>> laggedMethods;
    private final Supplier<Optional<FailureReporter>> failures;

    ListenerMethod(
            BeanMethod<Broadcast> method,
            List<BeanMethod<Lagged>> laggedMethods,
            Supplier<Optional<FailureReporter>> failures) {
        this.method = method;
        this.laggedMethods = laggedMethods;
        this.failures = failures;
    }

    String name() {
        return method.name();
    }

    /** Names it in problems. */
    @Override
    public String toString() {
        return name();
    }

    @Override
    public void onBroadcast(Broadcast broadcast) {
        invoke(broadcast);
    }

    /** Calls the method. Returns its failure, which is already reported, or null. */
    @Nullable
    Throwable invoke(Broadcast broadcast) {
        return call(method, broadcast, broadcast.topic(), broadcast.origin());
    }

    @Override
    public void onLagged(Lagged lagged) {
        invoke(lagged);
    }

    /** As {@link #invoke(Broadcast)}, with the first failure of several methods. */
    @Nullable
    Throwable invoke(Lagged lagged) {
        List<@Nullable Throwable> results = new ArrayList<>();
        ApplicationCode.multicast(
                () -> laggedMethods.forEach(listener -> results.add(call(listener, lagged, lagged.topic(), ""))));
        return results.stream().filter(Objects::nonNull).findFirst().orElse(null);
    }

    private <M> @Nullable Throwable call(BeanMethod<M> method, M message, String topic, Object origin) {
        return ApplicationCode.<@Nullable Throwable>call(
                () -> {
                    method.callAndWait(message);
                    return null;
                },
                failure -> report(method, topic, origin, failure));
    }

    private Throwable report(BeanMethod<?> method, String topic, Object origin, Throwable failure) {
        if (failure instanceof PayloadException e) {
            String reason = "Skipped a broadcast to " + topic + " from " + origin + " that " + method.name()
                    + " cannot accept: " + e.getMessage();
            failures.get()
                    .ifPresentOrElse(
                            node -> node.dropped(Kind.LISTENER, topic, reason, FailureReporter.FIX_PAYLOAD),
                            () -> logger.atWarn().log("{}", reason));
            logger.debug("Why it cannot be accepted", e);
            return e;
        }
        Throwable thrown = BeanMethod.thrown(failure);
        logger.atError()
                .addKeyValue("topic", topic)
                .addKeyValue("origin", origin)
                .setCause(thrown)
                .log("{} failed for a broadcast to {}", method.name(), topic);
        return thrown;
    }
}
