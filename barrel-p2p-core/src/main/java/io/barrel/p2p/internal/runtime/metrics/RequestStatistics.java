package io.barrel.p2p.internal.runtime.metrics;

import io.barrel.p2p.messaging.MessagingFailure;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Reports the results of messages and requests. Any thread may call it; the listeners are in a copy-on-write list. */
public final class RequestStatistics {

    private final List<RequestTimers> listeners = new CopyOnWriteArrayList<>();

    void addListener(RequestTimers listener) {
        listeners.add(listener);
    }

    /**
     * A message has arrived, a request was answered, or either has failed.
     *
     * @param failure null if it has not failed
     * @param nanos since it was sent
     */
    public void onCompleted(boolean request, @Nullable MessagingFailure failure, long nanos) {
        for (RequestTimers listener : listeners) {
            listener.onCompleted(request, failure, nanos);
        }
    }
}
