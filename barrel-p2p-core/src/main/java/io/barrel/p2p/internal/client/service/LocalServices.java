package io.barrel.p2p.internal.client.service;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.service.ServiceRegistry;

/** A registry with services that only this node can call, for an application that is not ready to offer them yet. Any thread. */
public interface LocalServices {

    /**
     * Has a handler take this node's own calls of a service that no member offers. Look-ups do not list it, and a service that is
     * {@linkplain ServiceRegistry#register registered} under the name takes precedence, as does an earlier call of this method.
     *
     * @return ends it
     * @throws IllegalArgumentException if the name is not valid
     */
    Subscription registerLocally(String service, MessageHandler handler);
}
