package io.barrel.p2p.loop;

import io.barrel.p2p.messaging.Delivery;
import org.jspecify.annotations.Nullable;

/** The message that the current thread handles. Messages that it sends meanwhile are sent by the handler of that message. */
public final class Handling {

    private static final ThreadLocal<@Nullable Delivery> current = new ThreadLocal<>();

    private Handling() {}

    /** The message that this thread handles; null if there is none. */
    public static @Nullable Delivery current() {
        Delivery delivery = current.get();
        return delivery == null ? null : delivery.handled();
    }

    /** From now on this thread works for the handler of that message; null for none. */
    public static void set(@Nullable Delivery delivery) {
        // Not removed if null: the thread would need another entry for its next message.
        current.set(delivery);
    }

    /** Wraps a task for another thread, so that it works for the same handler as this thread. */
    public static Runnable onBehalf(Runnable task) {
        Delivery handled = current();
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
