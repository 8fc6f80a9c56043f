package io.barrel.p2p.spring.boot;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationView;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** Keeps traces as a tracer does: from parent to child, over the wire, and in the logs of whatever runs in a scope. */
public final class Traces implements ObservationHandler<Observation.Context> {

    /** Where log lines have the trace. */
    public static final String KEY = "traceId";

    private static final String HEADER = "traceparent";
    private static final AtomicInteger last = new AtomicInteger();
    private static final ThreadLocal<Deque<String>> outer = ThreadLocal.withInitial(ArrayDeque::new);

    /** The trace that log lines of this thread have now. */
    public static @Nullable String current() {
        return MDC.get(KEY);
    }

    @Override
    @SuppressWarnings("unchecked")
    public void onStart(Observation.Context context) {
        String trace = null;
        if (context instanceof ReceiverContext) {
            ReceiverContext<Object> receiver = (ReceiverContext<Object>) context;
            Object carrier = receiver.getCarrier();
            trace = carrier == null ? null : receiver.getGetter().get(carrier, HEADER);
        }
        ObservationView parent = context.getParentObservation();
        if (trace == null && parent != null) {
            trace = parent.getContextView().get(KEY);
        }
        context.put(KEY, trace == null ? "trace-" + last.incrementAndGet() : trace);
        if (context instanceof SenderContext) {
            SenderContext<Object> sender = (SenderContext<Object>) context;
            sender.getSetter().set(sender.getCarrier(), HEADER, context.getRequired(KEY));
        }
    }

    @Override
    public void onScopeOpened(Observation.Context context) {
        String before = current();
        outer.get().push(before == null ? "" : before);
        MDC.put(KEY, context.getRequired(KEY));
    }

    @Override
    public void onScopeClosed(Observation.Context context) {
        String before = outer.get().pop();
        if (before.isEmpty()) {
            MDC.remove(KEY);
        } else {
            MDC.put(KEY, before);
        }
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return true;
    }
}
