package io.barrel.p2p.internal.client.service;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.service.ServiceRegistry;

/** A registry with services only this node can call, for an application not ready to offer them yet. Any thread. */
public interface LocalServices {

    /**
     * Handles this node's own calls of a service that no member offers. It is unlisted; one
     * {@linkplain ServiceRegistry#register registered} under the name takes precedence, as does an earlier local
     * handler.
     *
     * @return ends it
     * @throws IllegalArgumentException if the name is not valid
     */
    Subscription registerLocally(String service, MessageHandler handler);
}
