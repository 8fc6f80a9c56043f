package io.barrel.p2p.event;

/** Ends a subscription when it is closed. Thread-safe and idempotent. */
public interface Subscription extends AutoCloseable {

    /** After this method has returned nothing more is delivered, except what is being delivered already. */
    @Override
    void close();
}
