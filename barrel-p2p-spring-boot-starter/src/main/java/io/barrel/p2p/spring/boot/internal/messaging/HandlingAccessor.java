package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.internal.protocol.rpc.Delivery;
import io.barrel.p2p.internal.runtime.loop.HandlerContext;
import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Lets Micrometer's context propagation pass the message that is being handled to other threads on which the handler
 * works. Found by {@link java.util.ServiceLoader}.
 */
public final class HandlingAccessor implements ThreadLocalAccessor<Delivery> {

    /** Creates an accessor. */
    public HandlingAccessor() {}

    @Override
    public Object key() {
        return "barrel.p2p.handling";
    }

    @Override
    public @Nullable Delivery getValue() {
        return HandlerContext.current();
    }

    @Override
    public void setValue(Delivery value) {
        HandlerContext.set(value);
    }

    @Override
    public void setValue() {
        HandlerContext.set(null);
    }
}
