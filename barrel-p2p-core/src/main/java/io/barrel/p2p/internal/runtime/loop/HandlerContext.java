package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.protocol.rpc.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * Thread-local context: the message whose handler the current thread runs. Messages sent meanwhile count as nested in
 * it.
 */
public final class HandlerContext {

    private static final ThreadLocal<@Nullable Delivery> current = new ThreadLocal<>();

    private HandlerContext() {}

    /** The message that this thread handles; null if there is none. */
    public static @Nullable Delivery current() {
        Delivery delivery = current.get();
        return delivery == null ? null : delivery.currentDelivery();
    }

    /** Sets the context of this thread; null for none. */
    public static void set(@Nullable Delivery delivery) {
        // Not removed if null: the thread would need another entry for its next message.
        current.set(delivery);
    }

    /** Wraps a task so that it runs in the context of the calling thread. */
    public static Runnable propagate(Runnable task) {
        return within(current(), task);
    }

    /** A task that runs in the context of this message, or in none. */
    static Runnable within(@Nullable Delivery handled, Runnable task) {
        return () -> {
            Delivery before = current();
            set(handled);
            try {
                task.run();
            } finally {
                set(before);
            }
        };
    }
}
